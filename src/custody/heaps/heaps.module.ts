import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { LotsModule } from '../lots/lots.module.ts';
import { HeapsController } from './heaps.controller.ts';
import * as handlers from './heaps.handlers.ts';
import { heapsRegistry } from './index.ts';
import { TheftController } from './theft.controller.ts';
import { HeapPages } from '#web/pages/custody/heaps/heaps.controller.ts';
import { PlacePages } from '#web/pages/custody/heaps/places.controller.ts';

@Module(
  featureModule({
    imports: [LotsModule],
    registry: heapsRegistry,
    handlers: [handlers],
    controllers: [HeapsController, TheftController],
    pages: [HeapPages, PlacePages],
  }),
)
export class HeapsModule {}
