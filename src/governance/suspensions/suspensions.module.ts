import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { suspensionsRegistry } from './index.ts';
import { SuspensionController } from './suspension.controller.ts';
import * as handlers from './suspension.handlers.ts';

@Module(featureModule({ registry: suspensionsRegistry, handlers: [handlers], controllers: [SuspensionController] }))
export class SuspensionsModule {}
