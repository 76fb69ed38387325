// The wiring for tracing and adding up.
import { Module } from '@nestjs/common';
import { domainRoom } from '../../http/index.ts';
import { LedgerController } from './ledger.controller.ts';
import { ledgerRegistry } from './ledger.registry.ts';

@Module(domainRoom({ ...ledgerRegistry, controllers: [LedgerController], handlings: [] }))
export class LedgerModule {}
