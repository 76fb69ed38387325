// The Nest module for handovers with people who have no account.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { SaleController } from './sale.controller.ts';
import { RecordAcceptanceHandler, RecordHandoverHandler } from './sale.handlers.ts';

@Module(
  featureModule({
    controllers: [SaleController],
    handlers: [RecordHandoverHandler, RecordAcceptanceHandler],
    views: [],
  }),
)
export class SalesModule {}
