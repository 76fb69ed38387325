// The wiring for splitting, merging and writing off lots.
import { Module } from '@nestjs/common';
import { domainRoom } from '../../http/index.ts';
import { HeapsController } from './heaps.controller.ts';
import { heapHandlings } from './heaps.handlings.ts';
import { heapsRegistry } from './heaps.registry.ts';
import { TheftController } from './theft.controller.ts';

@Module(domainRoom({ ...heapsRegistry, controllers: [HeapsController, TheftController], handlings: heapHandlings }))
export class HeapsModule {}
