import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { LotsModule } from '../lots/lots.module.ts';
import { FacilityController } from './facilities/facility.controller.ts';
import * as facilityHandlers from './facilities/facility.handlers.ts';
import { runsRegistry } from './index.ts';
import { RunController } from './recording/run.controller.ts';
import * as runHandlers from './recording/run.handlers.ts';
import { YieldsController } from './yields/yields.controller.ts';
import { FacilityPages } from './pages/facilities/facility.controller.ts';
import { FacilitySupply } from './pages/facilities/supplying.ts';
import { RunPages } from './pages/recording/run.controller.ts';
import { RunRecording } from './pages/recording/run-recording.ts';
import { SortingPages } from './pages/sorting/sorting.controller.ts';
import { YieldPages } from './pages/yields/yields.controller.ts';

@Module(
  featureModule({
    imports: [LotsModule],
    registry: runsRegistry,
    handlers: [facilityHandlers, runHandlers],
    controllers: [FacilityController, RunController, YieldsController],
    pages: [FacilityPages, RunPages, SortingPages, YieldPages],
    providers: [FacilitySupply, RunRecording],
  }),
)
export class RunsModule {}
