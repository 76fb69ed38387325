// The Nest module for facilities, runs and yields.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { FacilityController } from './facilities/facility.controller.ts';
import { facilityBinding } from './facilities/facility.handlers.ts';
import { RunController } from './recording/run.controller.ts';
import { runBindings } from './recording/run.handlers.ts';
import { runsRegistry } from './runs.registry.ts';
import { YieldsController } from './yields/yields.controller.ts';

@Module(
  featureModule({
    ...runsRegistry,
    controllers: [FacilityController, RunController, YieldsController],
    bindings: [facilityBinding, ...runBindings],
  }),
)
export class RunsModule {}
