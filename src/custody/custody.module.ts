// The Nest modules for custody: routes, command handlers, views and processes.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { attemptCountingProcess, takingSettlementProcess } from './limits/account.process.ts';
import { accountsView } from './limits/accounts.view.ts';
import { AcceptOfferHandler, custodyBindings, RequestMaterialHandler } from './custody.handlers.ts';
import { GrandfatheredController } from './enforcement/grandfathered.controller.ts';
import { grandfatheredView } from './enforcement/grandfathered.view.ts';
import { lapseForbiddenProcess, enactmentReviewProcess } from './enforcement/grandfathering.process.ts';
import { FlowController } from './lots/flow.controller.ts';
import { offerExpiryProcess } from './lots/lapse.process.ts';
import { BalanceController, LotController } from './lots/lot.controller.ts';
import { materialCustodyView } from './lots/material-custody.view.ts';
import { MaterialController } from './lots/material.controller.ts';
import { PreviewController } from './enforcement/preview.controller.ts';
import { QuotaController } from './limits/quota.controller.ts';
import { ReportController } from './limits/report.controller.ts';
import { reportDeadlineProcess } from './limits/report.process.ts';
import { RequestController } from './lots/request.controller.ts';
import { stayDeadlineProcess, overdueNotingProcess } from './limits/stay.process.ts';
import { TransferController } from './lots/transfer.controller.ts';
import { yieldEntryProcess } from './limits/yield.process.ts';
import { trustProcesses } from './trust/trust.process.ts';
import { PlaceController } from './movements/place.controller.ts';
import { placeBinding } from './movements/place.handlers.ts';
import { RetirePartyHandler } from './lots/retiring.handlers.ts';
import { IntakeModule } from './intake/intake.module.ts';
import { CorrectionsModule } from './corrections/corrections.module.ts';
import { HandoversModule } from './handovers/handovers.module.ts';
import { SalesModule } from './sales/sales.module.ts';
import { CustodyNamesModule } from './names/names.module.ts';
import { TicketsModule } from './tickets/tickets.module.ts';
import { HeapsModule } from './heaps/heaps.module.ts';
import { CountsModule } from './counts/counts.module.ts';
import { ContainersModule } from './containers/containers.module.ts';
import { RunsModule } from './runs/runs.module.ts';
import { LedgerModule } from './ledger/ledger.module.ts';

@Module(
  featureModule({
    controllers: [
      MaterialController,
      PlaceController,
      LotController,
      TransferController,
      RequestController,
      BalanceController,
      FlowController,
      PreviewController,
      GrandfatheredController,
      QuotaController,
      ReportController,
    ],
    handlers: [RequestMaterialHandler, AcceptOfferHandler, RetirePartyHandler],
    bindings: [...custodyBindings, placeBinding],
    views: [materialCustodyView, grandfatheredView, accountsView],
    processes: [
      offerExpiryProcess,
      enactmentReviewProcess,
      lapseForbiddenProcess,
      takingSettlementProcess,
      stayDeadlineProcess,
      overdueNotingProcess,
      reportDeadlineProcess,
      yieldEntryProcess,
      attemptCountingProcess,
      ...trustProcesses,
    ],
  }),
)
export class CustodyModule {}

export const custodyModules = [
  CustodyModule,
  IntakeModule,
  CorrectionsModule,
  HandoversModule,
  SalesModule,
  TicketsModule,
  HeapsModule,
  CountsModule,
  ContainersModule,
  RunsModule,
  LedgerModule,
  CustodyNamesModule,
];
