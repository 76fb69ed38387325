import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { AftermathController } from './enactment.controller.ts';
import * as handlers from './enactment.handlers.ts';
import { enactmentRegistry } from './index.ts';

@Module(featureModule({ registry: enactmentRegistry, handlers: [handlers], controllers: [AftermathController] }))
export class EnactmentModule {}
