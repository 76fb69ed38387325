// Serves a dispute's page, including the form on which judges rule.
import { Controller } from '@nestjs/common';
import { Acting, Command, ForLinkedPersons, Inquiries, notFound, Secrets, SeeOther, type Html } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Histories } from '#web/pages/history/record/histories.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { GiveOpinion } from '#governance/disputes/dispute.commands.ts';
import { recountInquiry, type Recount } from '#governance/counting/recount.ts';
import { findDispute, disputesView } from '#governance/disputes/dispute.view.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { BALLOTS_KEY } from '#governance/voting/secrecy.ts';
import { loadProposalSubject } from '../proposals/subjects.ts';
import { DisputePage } from './dispute.page.tsx';
import { findOwnDisputeClaim, disputePathOf, disputeStageOf, mayDisputeVote } from './dispute.ts';
import { readsCommunity } from '#kernel';

const CLAIMS_PER_PAGE = 20;

@Controller('proposals/:proposal/disputes')
export class DisputePages {
  constructor(
    private readonly forms: Forms,
    private readonly histories: Histories,
    private readonly inquiries: Inquiries,
    private readonly pages: Pages,
    private readonly secrets: Secrets,
  ) {}

  @Page('')
  async list(@Visiting() visit: Visit): Promise<SeeOther> {
    return new SeeOther(`${visit.to((await loadProposalSubject(visit)).href)}#disputes`);
  }

  @Page(':dispute')
  async dispute(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    const { row: vote, href } = await loadProposalSubject(visit);
    const id = visit.params['dispute'] ?? '';
    const tables = await visit.read(disputesView);
    const dispute = findDispute(tables, visit, vote.key, id);
    // A reader who is browsing the past may go back to before the dispute was opened.
    if (!dispute) return visit.isPast ? new SeeOther(visit.to(href)) : notFound('dispute', id);
    const opened = tables.opening.get(id)?.since;
    if (opened === undefined) return new SeeOther(visit.to(disputePathOf(dispute)));

    // The proposal may have been rewritten or voted on again since, so it is read as of the dispute's opening.
    const disputed = (await visit.read(protocolStatusView)).proposal.getAt(vote.key, opened);
    if (!disputed?.certificate) throw new Error(`dispute ${id} is about a vote that was not certified`);
    const after = visit.query['after'];
    const own = findOwnDisputeClaim(visit, tables, vote.key, dispute.round);
    const joined = tables.dispute.list({ where: { heardIn: id }, limit: CLAIMS_PER_PAGE, ...(after && { after }) });
    const seen = {
      visit,
      tables,
      vote,
      dispute,
      stage: disputeStageOf(dispute, vote),
      opened,
      disputed,
      certificate: disputed.certificate,
      recount: await this.recountAt(visit, vote.key, opened),
      own: own && (own.heardIn ?? own.key) === id ? own : undefined,
      mayDispute: await mayDisputeVote(visit, tables, vote),
      claims: { ...joined, rows: [tables.dispute.get(id) ?? [], ...joined.rows].flat() },
    };
    return this.pages.show(visit, {
      title: visit.words.disputes.about({ title: disputed.title }),
      tab: 'disputes',
      main: DisputePage(seen),
      replay: await this.histories.loadReplayControls(visit, vote.key),
    });
  }

  @Form(':dispute/opinions', 'dispute')
  @ForLinkedPersons()
  rule(@Command(GiveOpinion) command: GiveOpinion, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.choose(command, acting, `/proposals/${command.proposal}/disputes/${command.dispute}`);
  }

  /**
   * Recounts the vote as of a log position. Undefined for all but members and auditors, who alone may read ballots.
   */
  private async recountAt({ viewer }: Visit, proposal: string, asOf: number): Promise<Recount | undefined> {
    if (!readsCommunity(viewer) || viewer.person === undefined) return undefined;
    const asked = { proposal, under: {}, key: this.secrets.key(BALLOTS_KEY) };
    return this.inquiries.answer(recountInquiry, asked, { by: viewer.person, asOf });
  }
}
