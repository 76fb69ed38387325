import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DashboardsController } from './dashboards.controller.ts';

@Module(featureModule({ controllers: [DashboardsController] }))
export class DashboardsModule {}
