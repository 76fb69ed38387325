import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { departureRegistry } from './index.ts';
import * as handlers from './undertakings.handlers.ts';

@Module(featureModule({ registry: departureRegistry, handlers: [handlers] }))
export class DepartureModule {}
