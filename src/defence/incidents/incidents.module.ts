import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import * as deviceHandlers from './device.handlers.ts';
import { DevicesController } from './devices.controller.ts';
import * as handlers from './incident.handlers.ts';
import { IncidentsController } from './incidents.controller.ts';
import { incidentsRegistry } from './index.ts';

@Module(
  featureModule({
    registry: incidentsRegistry,
    handlers: [handlers, deviceHandlers],
    controllers: [IncidentsController, DevicesController],
  }),
)
export class IncidentsModule {}
