// The wiring for facilities, runs and yields.
import { Module } from '@nestjs/common';
import { domainRoom } from '../../http/index.ts';
import { runsRegistry } from './runs.registry.ts';

@Module(domainRoom({ ...runsRegistry, controllers: [], handlings: [] }))
export class RunsModule {}
