import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { namesRegistry } from './index.ts';
import { CustodyNamesController } from './name.controller.ts';
import * as handlers from './name.handlers.ts';
import * as partyHandlers from './party.handlers.ts';

@Module(
  featureModule({
    registry: namesRegistry,
    handlers: [handlers, partyHandlers],
    controllers: [CustodyNamesController],
  }),
)
export class NamesModule {}
