import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { LotsModule } from '../lots/lots.module.ts';
import { SaleController } from './recorded-handover.controller.ts';
import * as handlers from './recorded-handover.handlers.ts';
import { SalePages } from '#web/pages/custody/recorded-handovers/return.controller.ts';

@Module(
  featureModule({
    imports: [LotsModule],
    handlers: [handlers],
    controllers: [SaleController],
    pages: [SalePages],
  }),
)
export class RecordedHandoversModule {}
