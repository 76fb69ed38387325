import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { LotsModule } from '../lots/lots.module.ts';
import { intakeRegistry } from './index.ts';
import { IntakeController } from './intake.controller.ts';
import * as handlers from './intake.handlers.ts';
import { YardListPages } from '#web/pages/custody/intake/lists.controller.ts';
import { YardPages } from '#web/pages/custody/intake/yard.controller.ts';

@Module(
  featureModule({
    imports: [LotsModule],
    registry: intakeRegistry,
    handlers: [handlers],
    controllers: [IntakeController],
    pages: [YardPages, YardListPages],
  }),
)
export class IntakeModule {}
