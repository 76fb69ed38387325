import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { mandatesRegistry } from './index.ts';
import * as handlers from './mandate.handlers.ts';
import { BarrierController, EmergencyController, RallyController } from './mandates.controller.ts';

@Module(
  featureModule({
    registry: mandatesRegistry,
    handlers: [handlers],
    controllers: [BarrierController, EmergencyController, RallyController],
  }),
)
export class MandatesModule {}
