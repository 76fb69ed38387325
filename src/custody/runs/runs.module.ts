// The wiring for facilities, runs and yields.
import { Module } from '@nestjs/common';
import { domainRoom } from '../../http/index.ts';
import { FacilityController } from './facilities/facility.controller.ts';
import { facilityHandling } from './facilities/facility.handlings.ts';
import { RunController } from './recording/run.controller.ts';
import { runHandlings } from './recording/run.handlings.ts';
import { runsRegistry } from './runs.registry.ts';
import { YieldsController } from './yields/yields.controller.ts';

@Module(domainRoom({
  ...runsRegistry,
  controllers: [FacilityController, RunController, YieldsController],
  handlings: [facilityHandling, ...runHandlings],
}))
export class RunsModule {}
