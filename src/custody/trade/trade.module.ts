import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { tradeRegistry } from './index.ts';
import { RequestLimit } from './request-limit.service.ts';
import { TradeController } from './trade.controller.ts';
import * as handlers from './trade.handlers.ts';

@Module(
  featureModule({
    imports: [DirectoryModule],
    registry: tradeRegistry,
    handlers: [handlers],
    providers: [RequestLimit],
    controllers: [TradeController],
  }),
)
export class TradeModule {}
