import { Global, Module } from '@nestjs/common';
import { APP_GUARD } from '@nestjs/core';
import { featureModule } from '#http';
import { provideTasks } from '#web/tasks.ts';
import { provideFinder } from '#web/search/finder.ts';
import { proposalsRegistry } from './index.ts';
import { PrivateDecisionsGuard } from './private-decisions.guard.ts';
import { ProposalController } from './proposal.controller.ts';
import * as proposalHandlers from './proposal.handlers.ts';
import { ProtocolController, ResolutionController } from './protocol.controller.ts';
import * as renewalHandlers from './renewal.handlers.ts';
import { finder } from './pages/finder.ts';
import { proposalForms } from './pages/proposal.forms.ts';
import { ProposalPages } from './pages/proposals.controller.ts';
import { ChangingPages } from './pages/proposing/changing.controller.ts';
import { RewritingPages } from './pages/proposing/rewriting.controller.ts';
import { Sheets } from './pages/proposing/sheets.ts';
import { WritingPages } from './pages/proposing/writing.controller.ts';
import { ProtocolPages } from './pages/protocols.controller.ts';
import { decisionsTasks } from './pages/tasks.ts';

@Global()
@Module(
  featureModule({
    registry: proposalsRegistry,
    handlers: [renewalHandlers, proposalHandlers],
    controllers: [ProposalController, ProtocolController, ResolutionController],
    pages: [ProposalPages, ProtocolPages, ...proposalForms, ChangingPages, WritingPages, RewritingPages],
    providers: [
      provideFinder(finder),
      { provide: APP_GUARD, useClass: PrivateDecisionsGuard },
      Sheets,
      provideTasks(decisionsTasks),
    ],
  }),
)
export class ProposalsModule {}
