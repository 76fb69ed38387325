// The wiring for handing over loads.
import { Module } from '@nestjs/common';
import { domainRoom } from '../../http/index.ts';
import { handoversRegistry } from './handovers.registry.ts';

@Module(domainRoom({ ...handoversRegistry, controllers: [], handlings: [] }))
export class HandoversModule {}
