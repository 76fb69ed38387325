import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { CorrectionsController } from './corrections.controller.ts';
import * as handlers from './corrections.handlers.ts';
import { correctionsRegistry } from './index.ts';
import { CorrectionPages } from '#web/pages/custody/corrections/corrections.controller.ts';

@Module(
  featureModule({
    registry: correctionsRegistry,
    handlers: [handlers],
    controllers: [CorrectionsController],
    pages: [CorrectionPages],
  }),
)
export class CorrectionsModule {}
