import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import { BulletinController } from './bulletin.controller.ts';
import { neighboursRegistry } from './index.ts';
import * as handlers from './neighbour.handlers.ts';
import { Neighbourhood } from './neighbourhood.service.ts';
import { NeighboursController } from './neighbours.controller.ts';
import { NeighbourPages, removingForm } from '#web/pages/chronicle/neighbours/neighbours.controller.ts';
import { neighboursTasks } from '#web/pages/chronicle/neighbours/tasks.ts';

@Module(
  featureModule({
    registry: neighboursRegistry,
    handlers: [handlers],
    controllers: [NeighboursController, BulletinController],
    pages: [NeighbourPages, removingForm],
    providers: [Neighbourhood, provideTasks(neighboursTasks)],
  }),
)
export class NeighboursModule {}
