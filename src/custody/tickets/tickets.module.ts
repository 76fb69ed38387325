import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { LotsModule } from '../lots/lots.module.ts';
import { ticketsRegistry } from './index.ts';
import { TicketFileController } from './ticket-file.controller.ts';
import * as handlers from './ticket-file.handlers.ts';
import { TicketUploads } from './ticket-uploads.service.ts';
import { TicketFilePages } from '#web/pages/custody/tickets/tickets.controller.ts';

@Module(
  featureModule({
    imports: [LotsModule],
    registry: ticketsRegistry,
    handlers: [handlers],
    controllers: [TicketFileController],
    pages: [TicketFilePages],
    providers: [TicketUploads],
  }),
)
export class TicketsModule {}
