import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { AftermathController } from './enactment.controller.ts';
import * as handlers from './enactment.handlers.ts';
import { enactmentRegistry } from './index.ts';
import { vetoForm } from './pages/veto.forms.ts';
import { decliningForm, steppingDownForm } from './pages/giving-up.forms.tsx';

@Module(
  featureModule({
    registry: enactmentRegistry,
    handlers: [handlers],
    controllers: [AftermathController],
    pages: [vetoForm, steppingDownForm, decliningForm],
  }),
)
export class EnactmentModule {}
