// Serves the pages where members see a vote's roll and ballots.
import { Controller } from '@nestjs/common';
import { assertMembersOnly, communityView } from '#community';
import { SeeOther, Views, type Html } from '#http';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { loadProposalSubject } from '../proposals/subjects.ts';
import { VotersPage, type VoterList } from './voters.page.tsx';
import { loadBallotsPage, hasReadableBallots, loadRollPage, type Voters } from './voters.ts';

@Controller('proposals/:proposal')
export class VoterPages {
  constructor(
    private readonly views: Views,
    private readonly pages: Pages,
  ) {}

  @Page('roll')
  async roll(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    assertMembersOnly(visit.viewer);
    const { row, href } = await loadProposalSubject(visit);
    if (row.frozenAt === null) return new SeeOther(visit.to(href));
    const then = await this.views.read(communityView, { asOf: row.frozenAt, waitFor: row.frozenAt });
    return this.showVoterList(
      visit,
      row,
      'roll',
      await loadRollPage(visit, await visit.read(protocolStatusView), row, then.tables),
    );
  }

  @Page('ballots')
  async ballots(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    assertMembersOnly(visit.viewer);
    const { row, href } = await loadProposalSubject(visit);
    if (!hasReadableBallots(row)) return new SeeOther(visit.to(`${href}/roll`));
    return this.showVoterList(
      visit,
      row,
      'ballots',
      await loadBallotsPage(visit, await visit.read(protocolStatusView), row),
    );
  }

  private showVoterList(visit: Visit, row: ProposalRow, list: VoterList, voters: Voters): Promise<Html> {
    return this.pages.show(visit, {
      title: visit.words.decisions.voters[list],
      main: VotersPage({ visit, row, list, voters }),
    });
  }
}
