// The wiring for tracing and adding up.
import { Module } from '@nestjs/common';
import { domainRoom } from '../../http/index.ts';
import { ledgerRegistry } from './ledger.registry.ts';

@Module(domainRoom({ ...ledgerRegistry, controllers: [], handlings: [] }))
export class LedgerModule {}
