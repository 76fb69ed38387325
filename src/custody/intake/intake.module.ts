// The Nest module for intake.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { IntakeController } from './intake.controller.ts';
import { intakeBindings } from './intake.handlers.ts';
import { intakeRegistry } from './intake.registry.ts';

@Module(featureModule({ ...intakeRegistry, controllers: [IntakeController], bindings: intakeBindings }))
export class IntakeModule {}
