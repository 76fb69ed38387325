// The Nest module for corrections.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { CorrectionsController } from './corrections.controller.ts';
import { correctionBindings } from './corrections.handlers.ts';
import { correctionsRegistry } from './corrections.registry.ts';

@Module(featureModule({ ...correctionsRegistry, controllers: [CorrectionsController], bindings: correctionBindings }))
export class CorrectionsModule {}
