import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { SaleController } from './sale.controller.ts';
import * as handlers from './sale.handlers.ts';
import { SalePages } from './pages/sale.controller.ts';

@Module(
  featureModule({
    handlers: [handlers],
    controllers: [SaleController],
    pages: [SalePages],
  }),
)
export class SalesModule {}
