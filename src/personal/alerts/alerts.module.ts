import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { AlertsController } from './alerts.controller.ts';
import * as handlers from './alerts.handlers.ts';
import { alertsRegistry } from './index.ts';

@Module(featureModule({ registry: alertsRegistry, handlers: [handlers], controllers: [AlertsController] }))
export class AlertsModule {}
