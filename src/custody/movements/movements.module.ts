import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { movementsRegistry } from './index.ts';
import { PlaceController } from './place.controller.ts';
import * as handlers from './place.handlers.ts';

@Module(featureModule({ registry: movementsRegistry, handlers: [handlers], controllers: [PlaceController] }))
export class MovementsModule {}
