import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { restoresRegistry } from './index.ts';
import * as handlers from './restores.handlers.ts';

@Module(featureModule({ registry: restoresRegistry, handlers: [handlers] }))
export class RestoresModule {}
