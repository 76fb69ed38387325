import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { StockCountController } from './count.controller.ts';
import * as handlers from './count.handlers.ts';
import { countsRegistry } from './index.ts';

@Module(featureModule({ registry: countsRegistry, handlers: [handlers], controllers: [StockCountController] }))
export class CountsModule {}
