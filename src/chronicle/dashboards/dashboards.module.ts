import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DashboardsController } from './dashboards.controller.ts';
import { DashboardPages } from './pages/dashboard.controller.ts';

@Module(
  featureModule({
    controllers: [DashboardsController],
    pages: [DashboardPages],
  }),
)
export class DashboardsModule {}
