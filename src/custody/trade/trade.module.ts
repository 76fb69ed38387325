import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { LotsModule } from '../lots/lots.module.ts';
import { tradeRegistry } from './index.ts';
import { TradePages } from '#web/pages/custody/trade/sale.controller.ts';
import { SellPages } from '#web/pages/custody/trade/sell.controller.ts';
import { TradeController } from './trade.controller.ts';
import * as handlers from './trade.handlers.ts';
import { SalesReportPages } from '#web/pages/custody/trade/sales.controller.ts';

@Module(
  featureModule({
    imports: [DirectoryModule, LotsModule],
    registry: tradeRegistry,
    handlers: [handlers],
    controllers: [TradeController],
    pages: [SellPages, SalesReportPages, TradePages],
  }),
)
export class TradeModule {}
