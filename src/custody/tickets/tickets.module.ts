// The wiring for taking in files of tickets.
import { Module } from '@nestjs/common';
import { domainRoom } from '../../http/index.ts';
import { ticketsRegistry } from './tickets.registry.ts';

@Module(domainRoom({ ...ticketsRegistry, controllers: [], handlings: [] }))
export class TicketsModule {}
