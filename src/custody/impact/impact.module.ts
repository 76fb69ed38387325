import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { GrandfatheredController } from './grandfathered.controller.ts';
import * as handlers from './grandfathering.handlers.ts';
import { impactRegistry } from './index.ts';
import { PreviewController } from './preview.controller.ts';

@Module(
  featureModule({
    registry: impactRegistry,
    handlers: [handlers],
    controllers: [PreviewController, GrandfatheredController],
  }),
)
export class ImpactModule {}
