// Custody: who holds which material.
import { Module } from '@nestjs/common';
import { BreachesModule } from './breaches/breaches.module.ts';
import { BroughtModule } from './brought/brought.module.ts';
import { ContainersModule } from './containers/containers.module.ts';
import { CorrectionsModule } from './corrections/corrections.module.ts';
import { CountsModule } from './counts/counts.module.ts';
import { CustodyChainModule } from './custody-chain/custody-chain.module.ts';
import { FactorsModule } from './factors/factors.module.ts';
import { HandoversModule } from './handovers/handovers.module.ts';
import { HeapsModule } from './heaps/heaps.module.ts';
import { HoldsModule } from './holds/holds.module.ts';
import { ImpactModule } from './impact/impact.module.ts';
import { IntakeModule } from './intake/intake.module.ts';
import { LedgerModule } from './ledger/ledger.module.ts';
import { LimitsModule } from './limits/limits.module.ts';
import { LoansModule } from './loans/loans.module.ts';
import { LotsModule } from './lots/lots.module.ts';
import { MovementsModule } from './movements/movements.module.ts';
import { NamesModule } from './names/names.module.ts';
import { RecordedHandoversModule } from './recorded-handovers/recorded-handovers.module.ts';
import { RunsModule } from './runs/runs.module.ts';
import { TicketsModule } from './tickets/tickets.module.ts';
import { TradeModule } from './trade/trade.module.ts';
import { TrustModule } from './trust/trust.module.ts';
import { PaydaysModule } from './paydays/paydays.module.ts';

const features = [
  BreachesModule,
  BroughtModule,
  PaydaysModule,
  ContainersModule,
  CorrectionsModule,
  CountsModule,
  CustodyChainModule,
  FactorsModule,
  HandoversModule,
  HeapsModule,
  HoldsModule,
  ImpactModule,
  IntakeModule,
  LedgerModule,
  LimitsModule,
  LoansModule,
  LotsModule,
  MovementsModule,
  NamesModule,
  RecordedHandoversModule,
  RunsModule,
  TicketsModule,
  TradeModule,
  TrustModule,
];

@Module({ imports: features, exports: features })
export class CustodyModule {}
