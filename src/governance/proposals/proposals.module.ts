import { Module } from '@nestjs/common';
import { APP_GUARD } from '@nestjs/core';
import { clearanceOf } from '#chronicle/dashboards';
import { countRefusalsByRule, defenceLogView } from '#defence/defence-log';
import { featureModule, Views } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import { provideFinder } from '#web/finder.ts';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { DeliberationModule } from '../deliberation/deliberation.module.ts';
import { proposalsRegistry } from './index.ts';
import { PrivateDecisionsGuard } from './private-decisions.guard.ts';
import { ProposalController } from './proposal.controller.ts';
import * as proposalHandlers from './proposal.handlers.ts';
import { ProtocolController, RefusalCounts, ResolutionController } from './protocol.controller.ts';
import * as renewalHandlers from './renewal.handlers.ts';
import * as resolutionHandlers from './resolution.handlers.ts';
import { finder } from '#web/pages/governance/proposals/finder.ts';
import { ideaForms } from '#web/pages/governance/proposals/ideas/idea.forms.ts';
import { IdeaPages } from '#web/pages/governance/proposals/ideas/ideas.controller.ts';
import { proposalForms } from '#web/pages/governance/proposals/proposal.forms.ts';
import { ProposalPages } from '#web/pages/governance/proposals/proposals.controller.ts';
import { ChangingPages } from '#web/pages/governance/proposals/proposing/changing.controller.ts';
import { RewritingPages } from '#web/pages/governance/proposals/proposing/rewriting.controller.ts';
import { Sheets } from '#web/pages/governance/proposals/proposing/sheets.ts';
import { WritingPages } from '#web/pages/governance/proposals/proposing/writing.controller.ts';
import { ProtocolPages } from '#web/pages/governance/proposals/protocols.controller.ts';
import { decisionsTasks } from '#web/pages/governance/proposals/tasks.ts';

const createRefusalCounts = (views: Views): RefusalCounts => ({
  async read(viewer, position) {
    if (!clearanceOf(viewer).totals) return undefined;
    return countRefusalsByRule((await views.read(defenceLogView, { asOf: position, waitFor: position })).tables);
  },
});

@Module(
  featureModule({
    imports: [DeliberationModule, DirectoryModule],
    registry: proposalsRegistry,
    handlers: [renewalHandlers, resolutionHandlers, proposalHandlers],
    controllers: [ProposalController, ProtocolController, ResolutionController],
    pages: [
      ProposalPages,
      ProtocolPages,
      ...proposalForms,
      ChangingPages,
      WritingPages,
      RewritingPages,
      IdeaPages,
      ...ideaForms,
    ],
    providers: [
      provideFinder(finder),
      { provide: APP_GUARD, useClass: PrivateDecisionsGuard },
      { provide: RefusalCounts, inject: [Views], useFactory: createRefusalCounts },
      Sheets,
      provideTasks(decisionsTasks),
    ],
  }),
)
export class ProposalsModule {}
