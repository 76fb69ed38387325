// The wiring for packing lots.
import { Module } from '@nestjs/common';
import { domainRoom } from '../../http/index.ts';
import { containersRegistry } from './containers.registry.ts';

@Module(domainRoom({ ...containersRegistry, controllers: [], handlings: [] }))
export class ContainersModule {}
