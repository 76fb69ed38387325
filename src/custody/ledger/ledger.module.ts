import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { ledgerRegistry } from './index.ts';
import { LedgerController } from './ledger.controller.ts';

@Module(featureModule({ imports: [DirectoryModule], registry: ledgerRegistry, controllers: [LedgerController] }))
export class LedgerModule {}
