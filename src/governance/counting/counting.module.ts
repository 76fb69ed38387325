import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { CarriedController } from './carried.controller.ts';
import { CheckingController } from './checking.controller.ts';
import * as handlers from './counting.handlers.ts';
import { countingRegistry } from './index.ts';
import { TallyOverTimeController } from './tally-over-time.controller.ts';

@Module(
  featureModule({
    registry: countingRegistry,
    handlers: [handlers],
    controllers: [CheckingController, TallyOverTimeController, CarriedController],
  }),
)
export class CountingModule {}
