import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { AftermathController } from './enactment.controller.ts';
import * as handlers from './enactment.handlers.ts';
import { enactmentRegistry } from './index.ts';
import { vetoForm } from './pages/veto.forms.ts';

@Module(
  featureModule({
    registry: enactmentRegistry,
    handlers: [handlers],
    controllers: [AftermathController],
    pages: [vetoForm],
  }),
)
export class EnactmentModule {}
