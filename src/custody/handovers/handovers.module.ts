import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { LotsModule } from '../lots/lots.module.ts';
import { DifferenceController } from './difference.controller.ts';
import * as differenceHandlers from './difference.handlers.ts';
import { handoversRegistry } from './index.ts';
import { ArrivalPhotosController } from './photos.controller.ts';
import * as photosHandlers from './photos.handlers.ts';
import { HandoverPages } from '#web/pages/custody/handovers/handovers.controller.ts';

@Module(
  featureModule({
    imports: [LotsModule],
    registry: handoversRegistry,
    handlers: [differenceHandlers, photosHandlers],
    controllers: [DifferenceController, ArrivalPhotosController],
    pages: [HandoverPages],
  }),
)
export class HandoversModule {}
