import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DashboardsController } from './dashboards.controller.ts';
import { DashboardPages } from './pages/dashboard.controller.ts';
import { StockChangesPages } from './pages/stock-changes.controller.ts';

@Module(
  featureModule({
    controllers: [DashboardsController],
    pages: [DashboardPages, StockChangesPages],
  }),
)
export class DashboardsModule {}
