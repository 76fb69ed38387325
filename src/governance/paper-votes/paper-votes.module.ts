import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { ClaimController } from './claim.controller.ts';
import { paperVotesRegistry } from './index.ts';
import { ObjectionController } from './objection.controller.ts';
import * as objectionHandlers from './objection.handlers.ts';
import { PollingController } from './paper-votes.controller.ts';
import * as pollingHandlers from './paper-votes.handlers.ts';

@Module(
  featureModule({
    registry: paperVotesRegistry,
    handlers: [objectionHandlers, pollingHandlers],
    controllers: [PollingController, ClaimController, ObjectionController],
  }),
)
export class PaperVotesModule {}
