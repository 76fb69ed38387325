// The wiring for splitting, merging and writing off lots.
import { Module } from '@nestjs/common';
import { domainRoom } from '../../http/index.ts';
import { heapsRegistry } from './heaps.registry.ts';

@Module(domainRoom({ ...heapsRegistry, controllers: [], handlings: [] }))
export class HeapsModule {}
