import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { SaleController } from './recorded-handover.controller.ts';
import * as handlers from './recorded-handover.handlers.ts';

@Module(featureModule({ handlers: [handlers], controllers: [SaleController] }))
export class RecordedHandoversModule {}
