import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { FacilityController } from './facilities/facility.controller.ts';
import * as facilityHandlers from './facilities/facility.handlers.ts';
import { runsRegistry } from './index.ts';
import { RunController } from './recording/run.controller.ts';
import * as runHandlers from './recording/run.handlers.ts';
import { YieldsController } from './yields/yields.controller.ts';

@Module(
  featureModule({
    registry: runsRegistry,
    handlers: [facilityHandlers, runHandlers],
    controllers: [FacilityController, RunController, YieldsController],
  }),
)
export class RunsModule {}
