// The Nest module for neighbouring communities.
import { Global, Module } from '@nestjs/common';
import { featureModule } from '#http';
import { BulletinController } from './bulletin.controller.ts';
import { AddNeighbourHandler, neighbourBindings, RemoveNeighbourHandler } from './neighbour.handlers.ts';
import { Neighbourhood } from './neighbourhood.service.ts';
import { NeighboursController } from './neighbours.controller.ts';
import { neighboursRegistry } from './neighbours.registry.ts';

@Global()
@Module({
  ...featureModule({
    ...neighboursRegistry,
    controllers: [NeighboursController, BulletinController],
    handlers: [AddNeighbourHandler, RemoveNeighbourHandler],
    bindings: neighbourBindings,
    providers: [Neighbourhood],
  }),
  exports: [Neighbourhood],
})
export class NeighboursModule {}
