// The wiring for push messages and webhooks.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { AlertsController } from './alerts.controller.ts';
import { alertBindings, SwitchPushOffHandler, SwitchPushOnHandler } from './alerts.handlers.ts';
import { alertsRegistry } from './alerts.registry.ts';

@Module(
  featureModule({
    ...alertsRegistry,
    controllers: [AlertsController],
    handlers: [SwitchPushOnHandler, SwitchPushOffHandler],
    bindings: alertBindings,
  }),
)
export class AlertsModule {}
