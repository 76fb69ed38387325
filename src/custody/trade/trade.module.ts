import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { tradeRegistry } from './index.ts';
import { TradeController } from './trade.controller.ts';
import * as handlers from './trade.handlers.ts';

@Module(
  featureModule({
    imports: [DirectoryModule],
    registry: tradeRegistry,
    handlers: [handlers],
    controllers: [TradeController],
  }),
)
export class TradeModule {}
