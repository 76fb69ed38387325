import { Module } from '@nestjs/common';
import { APP_GUARD } from '@nestjs/core';
import { featureModule } from '#http';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { proposalsRegistry } from './index.ts';
import { PrivateDecisionsGuard } from './private-decisions.guard.ts';
import { ProposalController } from './proposal.controller.ts';
import * as outageHandlers from './outage.handlers.ts';
import * as proposalHandlers from './proposal.handlers.ts';
import { ProtocolController, ResolutionController } from './protocol.controller.ts';
import * as renewalHandlers from './renewal.handlers.ts';
import * as resolutionHandlers from './resolution.handlers.ts';

@Module(
  featureModule({
    imports: [DirectoryModule],
    registry: proposalsRegistry,
    handlers: [outageHandlers, renewalHandlers, resolutionHandlers, proposalHandlers],
    controllers: [ProposalController, ProtocolController, ResolutionController],
    providers: [{ provide: APP_GUARD, useClass: PrivateDecisionsGuard }],
  }),
)
export class ProposalsModule {}
