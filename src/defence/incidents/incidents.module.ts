import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import * as handlers from './incident.handlers.ts';
import { IncidentsController } from './incidents.controller.ts';
import { incidentsRegistry } from './index.ts';

@Module(featureModule({ registry: incidentsRegistry, handlers: [handlers], controllers: [IncidentsController] }))
export class IncidentsModule {}
