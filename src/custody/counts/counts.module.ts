import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { StockCountController } from './count.controller.ts';
import * as handlers from './count.handlers.ts';
import { countsRegistry } from './index.ts';
import { StockCountPages } from '#web/pages/custody/counts/count.controller.ts';

@Module(
  featureModule({
    registry: countsRegistry,
    handlers: [handlers],
    controllers: [StockCountController],
    pages: [StockCountPages],
  }),
)
export class CountsModule {}
