// The page for checking a closed vote. Everybody can read how it was counted, and members also get a recount from the
// log.
import { Controller } from '@nestjs/common';
import { Inquiries, notFound, SeeOther, Secrets, type Html } from '#http';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { findTableVote } from '#governance/protocol-status/council.queries.ts';
import { recountInquiry } from '#governance/counting/recount.ts';
import { findVisibleProposal } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { BALLOTS_KEY } from '#governance/voting/secrecy.ts';
import { describeVoteStanding } from '../proposals/proposal.ts';
import { proposalTabOf } from '../proposals/state.ts';
import { CountPage } from './count.page.tsx';
import { readsCommunity } from '#kernel';

@Controller('proposals/:proposal/recount')
export class CountPages {
  constructor(
    private readonly inquiries: Inquiries,
    private readonly secrets: Secrets,
    private readonly pages: Pages,
  ) {}

  @Page('')
  async count(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { viewer, position } = visit;
    const { proposal = '' } = visit.params;
    const tables = await visit.read(protocolStatusView);
    const row = findVisibleProposal(tables, viewer, proposal) ?? notFound('proposal', proposal);
    if (row.state === 'withdrawn') return new SeeOther(visit.to(`/proposals/${proposal}`));
    const certificate = row.certificate ?? undefined;
    const counted =
      certificate && readsCommunity(viewer) && viewer.person !== undefined
        ? await this.inquiries.answer(
            recountInquiry,
            { proposal, under: {}, key: this.secrets.key(BALLOTS_KEY) },
            { by: viewer.person, asOf: position },
          )
        : undefined;
    const seen = {
      visit,
      row,
      certificate,
      recount: counted,
      table: findTableVote(tables, row),
      standing: certificate && describeVoteStanding(visit, tables, row),
    };
    return this.pages.show(visit, {
      title: visit.words.decisions.count.title,
      tab: proposalTabOf(row),
      main: CountPage(seen),
    });
  }
}
