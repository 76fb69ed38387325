import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { LotsModule } from '../lots/lots.module.ts';
import { FacilityController } from './facilities/facility.controller.ts';
import * as facilityHandlers from './facilities/facility.handlers.ts';
import { runsRegistry } from './index.ts';
import { RunController } from './recording/run.controller.ts';
import * as runHandlers from './recording/run.handlers.ts';
import { YieldsController } from './yields/yields.controller.ts';
import { FacilityPages } from '#web/pages/custody/runs/facilities/facility.controller.ts';
import { FacilitySupply } from '#web/pages/custody/runs/facilities/supplying.ts';
import { RunPages } from '#web/pages/custody/runs/recording/run.controller.ts';
import { RunRecording } from '#web/pages/custody/runs/recording/run-recording.ts';
import { SortingPages } from '#web/pages/custody/runs/sorting/sorting.controller.ts';
import { YieldPages } from '#web/pages/custody/runs/yields/yields.controller.ts';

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
