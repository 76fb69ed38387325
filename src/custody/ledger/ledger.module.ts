import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { ledgerRegistry } from './index.ts';
import { LedgerController } from './ledger.controller.ts';
import { LedgerPages } from '#web/pages/custody/ledger/ledger.controller.ts';

@Module(
  featureModule({
    imports: [DirectoryModule],
    registry: ledgerRegistry,
    controllers: [LedgerController],
    pages: [LedgerPages],
  }),
)
export class LedgerModule {}
