import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { CorrectionsController } from './corrections.controller.ts';
import * as handlers from './corrections.handlers.ts';
import { correctionsRegistry } from './index.ts';

@Module(featureModule({ registry: correctionsRegistry, handlers: [handlers], controllers: [CorrectionsController] }))
export class CorrectionsModule {}
