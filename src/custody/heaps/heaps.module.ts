// The Nest module for splitting, merging and writing off lots.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { HeapsController } from './heaps.controller.ts';
import { heapBindings } from './heaps.handlers.ts';
import { heapsRegistry } from './heaps.registry.ts';
import { TheftController } from './theft.controller.ts';

@Module(featureModule({ ...heapsRegistry, controllers: [HeapsController, TheftController], bindings: heapBindings }))
export class HeapsModule {}
