import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DashboardsController } from './dashboards.controller.ts';
import { DashboardPages } from '#web/pages/chronicle/dashboards/dashboard.controller.ts';
import { StockChangesPages } from '#web/pages/chronicle/dashboards/stock-changes.controller.ts';

@Module(
  featureModule({
    controllers: [DashboardsController],
    pages: [DashboardPages, StockChangesPages],
  }),
)
export class DashboardsModule {}
