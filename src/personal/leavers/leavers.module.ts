import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import * as handlers from './duties.handlers.ts';
import { leaversRegistry } from './index.ts';

@Module(featureModule({ registry: leaversRegistry, handlers: [handlers] }))
export class LeaversModule {}
