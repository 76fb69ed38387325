// The Nest module for importing ticket files.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { TicketFileController } from './ticket-file.controller.ts';
import { ticketFileBindings } from './ticket-file.handlers.ts';
import { ticketsRegistry } from './tickets.registry.ts';
import { TicketUploads } from './ticket-uploads.service.ts';

@Module(
  featureModule({
    ...ticketsRegistry,
    controllers: [TicketFileController],
    bindings: ticketFileBindings,
    providers: [TicketUploads],
  }),
)
export class TicketsModule {}
