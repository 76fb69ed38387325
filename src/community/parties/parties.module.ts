import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { PartyCorrectionController } from './correcting.controller.ts';
import * as correctingHandlers from './correcting.handlers.ts';
import { partiesRegistry } from './index.ts';
import * as partiesHandlers from './parties.handlers.ts';

@Module(
  featureModule({
    registry: partiesRegistry,
    handlers: [partiesHandlers, correctingHandlers],
    controllers: [PartyCorrectionController],
  }),
)
export class PartiesModule {}
