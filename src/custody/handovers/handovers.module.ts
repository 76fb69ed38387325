import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DifferenceController } from './difference.controller.ts';
import * as differenceHandlers from './difference.handlers.ts';
import { handoversRegistry } from './index.ts';
import { ArrivalPhotosController } from './photos.controller.ts';
import * as photosHandlers from './photos.handlers.ts';

@Module(
  featureModule({
    registry: handoversRegistry,
    handlers: [differenceHandlers, photosHandlers],
    controllers: [DifferenceController, ArrivalPhotosController],
  }),
)
export class HandoversModule {}
