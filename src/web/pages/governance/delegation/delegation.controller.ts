// The page where readers choose who votes for them: on one proposal, on a topic, or on everything.
import { Controller } from '@nestjs/common';
import { Acting, Command, ForLinkedPersons, SeeOther, type Html } from '#http';
import { areManyMembers, searchMembersWithSignIn } from '#web/kit/members.ts';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { listCurrentDelegations } from '#governance/delegation/delegation.queries.ts';
import { proposalOfScope } from '#governance/delegation/delegation.ts';
import { delegationsView } from '#governance/delegation/delegation.view.ts';
import { findVisibleProposal } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { sessionsView } from '#governance/sessions/sessions.view.ts';
import { GiveDelegation, RevokeDelegation } from '#governance/delegation/delegation.commands.ts';
import { DelegationPage } from './delegation.page.tsx';

@Controller('delegations')
export class DelegationPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('')
  async own(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, query, refused } = visit;
    const delegations = await visit.read(delegationsView);
    const sessions = await visit.read(sessionsView);
    const governance = await visit.read(protocolStatusView);
    const titleOf = (id: string): string | undefined => findVisibleProposal(governance, viewer, id)?.title;
    const asked = query['proposal'] ?? proposalOfScope(refused?.typed.get('scope') ?? '');
    const areMany = viewer.member && areManyMembers(visit);
    const members =
      viewer.member && (!areMany || query['member']) ? await searchMembersWithSignIn(visit, query['member']) : [];
    const seen = {
      visit,
      titleOf,
      sessions,
      areMany,
      rows: viewer.person === undefined ? [] : listCurrentDelegations({ delegations, sessions }, viewer.person),
      proposal: asked !== undefined && titleOf(asked) !== undefined ? asked : undefined,
      members: members.filter(({ id }) => id !== viewer.person),
    };
    return this.pages.show(visit, {
      title: visit.words.decisions.delegating.title,
      alone: true,
      main: DelegationPage(seen),
    });
  }

  @Form('', 'own')
  @ForLinkedPersons()
  give(@Command(GiveDelegation) command: GiveDelegation, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.choose(command, acting, '/delegations');
  }

  @Form(':scope/revocation', 'own')
  @ForLinkedPersons()
  revoke(@Command(RevokeDelegation) command: RevokeDelegation, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, '/delegations');
  }
}
