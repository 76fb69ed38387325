// The Nest module for incident response.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { HoldsController } from './holds.controller.ts';
import { ResponseController } from './response.controller.ts';
import { reopeningBinding, responseHandlers } from './response.handlers.ts';
import { responseRegistry } from './response.registry.ts';

@Module(
  featureModule({
    ...responseRegistry,
    controllers: [ResponseController, HoldsController],
    handlers: responseHandlers,
    bindings: [reopeningBinding],
  }),
)
export class ResponseModule {}
