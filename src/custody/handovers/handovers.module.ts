// The Nest module for handovers.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DifferenceController } from './difference.controller.ts';
import { differenceBinding } from './difference.handlers.ts';
import { handoversRegistry } from './handovers.registry.ts';
import { ArrivalPhotosController } from './photos.controller.ts';
import { AddArrivalPhotosHandler } from './photos.handlers.ts';

@Module(
  featureModule({
    ...handoversRegistry,
    controllers: [DifferenceController, ArrivalPhotosController],
    handlers: [AddArrivalPhotosHandler],
    bindings: [differenceBinding],
  }),
)
export class HandoversModule {}
