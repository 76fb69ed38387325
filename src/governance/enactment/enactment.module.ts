import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { AftermathController } from './enactment.controller.ts';
import * as handlers from './enactment.handlers.ts';
import { enactmentRegistry } from './index.ts';
import { vetoForm } from '#web/pages/governance/enactment/veto.forms.ts';
import { decliningForm, steppingDownForm } from '#web/pages/governance/enactment/giving-up.forms.tsx';

@Module(
  featureModule({
    registry: enactmentRegistry,
    handlers: [handlers],
    controllers: [AftermathController],
    pages: [vetoForm, steppingDownForm, decliningForm],
  }),
)
export class EnactmentModule {}
