// The Nest module for the ledger.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { LedgerController } from './ledger.controller.ts';
import { ledgerRegistry } from './ledger.registry.ts';

@Module(featureModule({ ...ledgerRegistry, controllers: [LedgerController], bindings: [] }))
export class LedgerModule {}
