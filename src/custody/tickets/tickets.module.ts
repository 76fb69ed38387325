// The wiring for taking in files of tickets.
import { Module } from '@nestjs/common';
import { domainRoom } from '../../http/index.ts';
import { TicketFileController } from './ticket-file.controller.ts';
import { ticketFileHandlings } from './ticket-file.handlings.ts';
import { ticketsRegistry } from './tickets.registry.ts';
import { TicketUploads } from './uploads.controller.ts';

@Module(domainRoom({ ...ticketsRegistry, controllers: [TicketFileController], handlings: ticketFileHandlings, providers: [TicketUploads] }))
export class TicketsModule {}
