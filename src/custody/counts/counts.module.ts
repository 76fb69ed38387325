// The wiring for counting stock.
import { Module } from '@nestjs/common';
import { domainRoom } from '../../http/index.ts';
import { countsRegistry } from './counts.registry.ts';

@Module(domainRoom({ ...countsRegistry, controllers: [], handlings: [] }))
export class CountsModule {}
