import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { BulletinController } from './bulletin.controller.ts';
import { neighboursRegistry } from './index.ts';
import * as handlers from './neighbour.handlers.ts';
import { Neighbourhood } from './neighbourhood.service.ts';
import { NeighboursController } from './neighbours.controller.ts';

@Module(
  featureModule({
    registry: neighboursRegistry,
    handlers: [handlers],
    controllers: [NeighboursController, BulletinController],
    providers: [Neighbourhood],
  }),
)
export class NeighboursModule {}
