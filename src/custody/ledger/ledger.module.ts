import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { ledgerRegistry } from './index.ts';
import { LedgerController } from './ledger.controller.ts';
import { LedgerPages } from './pages/ledger.controller.ts';

@Module(
  featureModule({
    registry: ledgerRegistry,
    controllers: [LedgerController],
    pages: [LedgerPages],
  }),
)
export class LedgerModule {}
