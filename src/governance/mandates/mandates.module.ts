import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideFinder } from '#web/finder.ts';
import { mandatesRegistry } from './index.ts';
import * as handlers from './mandate.handlers.ts';
import { BarrierController, EmergencyController, RallyController } from './mandates.controller.ts';
import { barrierForm } from '#web/pages/governance/mandates/barrier.forms.ts';
import { finder } from '#web/pages/governance/mandates/finder.ts';
import { MandatePages } from '#web/pages/governance/mandates/mandates.controller.ts';

@Module(
  featureModule({
    registry: mandatesRegistry,
    handlers: [handlers],
    controllers: [BarrierController, EmergencyController, RallyController],
    pages: [barrierForm, MandatePages],
    providers: [provideFinder(finder)],
  }),
)
export class MandatesModule {}
