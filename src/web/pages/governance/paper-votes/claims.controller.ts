// The page where stewards decide on people's claims that they belong on a vote's roll.
import { Controller } from '@nestjs/common';
import { communityRejections, type Somebody } from '#community';
import { Acting, Command, ForLinkedPersons, notFound, SeeOther, type Html } from '#http';
import { Disclosures } from '#community/people/disclosures.service.ts';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { claimStateIn, mayRuleOnClaim } from '#governance/paper-votes/paper-votes.queries.ts';
import { pollingView } from '#governance/paper-votes/paper-votes.view.ts';
import { currentVoteKey, findVisibleProposal } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { FindOnClaim } from '#governance/paper-votes/claim.commands.ts';
import { ClaimsPage } from './claims.page.tsx';

const MAX_CLAIMS = 200;

@Controller('proposals/:proposal/claims')
export class ClaimPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly disclosures: Disclosures,
  ) {}

  /** Lists the claims in the proposal's current vote. @throws Rejection StewardRequired */
  @Page('')
  async all(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, params, open, words } = visit;
    if (!viewer.roles.includes('steward')) throw communityRejections.StewardRequired();
    const votes = await visit.read(protocolStatusView);
    const polling = await visit.read(pollingView);
    const id = params['proposal'] ?? '';
    const row = findVisibleProposal(votes, viewer, id) ?? notFound('proposal', id);
    const { rows } = polling.claim.list({ where: { vote: currentVoteKey(row) }, limit: MAX_CLAIMS });
    // Claims are confidential, so record who reads them, as the API does.
    await this.disclosures.record(
      viewer,
      'claim',
      rows.map(({ voter }) => voter),
    );
    const claims = rows.map((claim) => ({
      voter: claim.voter,
      castAt: claim.castAt,
      state: claimStateIn(row, claim),
      mayFind: mayRuleOnClaim(votes, row, claim, viewer as Somebody),
      grounds: open(claim.grounds),
      findings: claim.findings.map(({ steward, finding, reason }) => ({
        steward,
        isUpheld: finding === 'upheld',
        reason: open(reason) ?? '',
      })),
    }));
    return this.pages.show(visit, { title: words.standing.claims.title, main: ClaimsPage({ visit, row, claims }) });
  }

  @Form(':voter/findings', 'all')
  @ForLinkedPersons()
  find(@Command(FindOnClaim) command: FindOnClaim, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/proposals/${command.proposal}/claims`);
  }
}
