import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { intakeRegistry } from './index.ts';
import { IntakeController } from './intake.controller.ts';
import * as handlers from './intake.handlers.ts';

@Module(
  featureModule({
    registry: intakeRegistry,
    handlers: [handlers],
    controllers: [IntakeController],
  }),
)
export class IntakeModule {}
