import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { HeapsController } from './heaps.controller.ts';
import * as handlers from './heaps.handlers.ts';
import { heapsRegistry } from './index.ts';
import { TheftController } from './theft.controller.ts';

@Module(
  featureModule({
    registry: heapsRegistry,
    handlers: [handlers],
    controllers: [HeapsController, TheftController],
  }),
)
export class HeapsModule {}
