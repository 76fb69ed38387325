import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { HoldsController } from './holds.controller.ts';
import { responseRegistry } from './index.ts';
import { ResponseController } from './response.controller.ts';
import * as handlers from './response.handlers.ts';

@Module(
  featureModule({
    registry: responseRegistry,
    handlers: [handlers],
    controllers: [ResponseController, HoldsController],
  }),
)
export class ResponseModule {}
