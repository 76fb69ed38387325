import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { ticketsRegistry } from './index.ts';
import { TicketFileController } from './ticket-file.controller.ts';
import * as handlers from './ticket-file.handlers.ts';
import { TicketUploads } from './ticket-uploads.service.ts';

@Module(
  featureModule({
    registry: ticketsRegistry,
    handlers: [handlers],
    controllers: [TicketFileController],
    providers: [TicketUploads],
  }),
)
export class TicketsModule {}
