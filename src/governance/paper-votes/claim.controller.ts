// Routes for provisional ballots, and for the claims to a place on the roll that go with them.
import { Controller, Get, Post, Put } from '@nestjs/common';
import { communityRejections, type Somebody } from '#community';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Describes,
  ForLinkedPersons,
  Listing,
  notFound,
  objectOf,
  Paging,
  PathId,
  Reading,
  Rejects,
  rowOf,
  Secrets,
  uuid,
  Viewing,
  Views,
} from '#http';
import { Disclosures } from '#community/people/disclosures.service.ts';
import { mapPage, toListOptions } from '#runtime';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { currentVoteKey, findVisibleProposal, type ProposalRow } from '../protocol-status/protocol-status.queries.ts';
import { ballotKey } from '../voting/vote-key.ts';
import { CastProvisionalBallot, FindOnClaim } from './claim.commands.ts';
import { CLAIM_FINDINGS } from './claim.ts';
import { claimStateIn } from './paper-votes.queries.ts';
import { CLAIM_STATES, pollingView, type ClaimRow, type FindingShown } from './paper-votes.view.ts';

const claimRow = rowOf(pollingView.tables.claim, {
  voter: { format: 'uuid' },
  state: { enum: CLAIM_STATES, description: 'The status of the claim.' },
  grounds: {
    type: ['string', 'null'],
    description: 'Why the person claims a place on the roll; null if the text was erased.',
  },
  findings: {
    type: 'array',
    items: objectOf<FindingShown>({
      steward: uuid('The steward’s id.'),
      finding: { type: 'string', enum: CLAIM_FINDINGS, description: 'The steward’s finding.' },
      reason: { type: ['string', 'null'], description: 'The steward’s reason; null if it was erased.' },
    }),
    description: 'The stewards’ findings so far.',
  },
  castAt: 'When the ballot was cast.',
  key: '`<vote>/<voter>`.',
});

@Controller('proposals/:proposal')
export class ClaimController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
    private readonly disclosures: Disclosures,
  ) {}

  @Put('provisional-ballot')
  @ForLinkedPersons()
  @Describes(
    'Cast a provisional ballot',
    'For people who should be on the roll but are not. It counts if two stewards uphold the claim before the canvass ends. ' +
      'You can replace it until the polls close.',
  )
  @Rejects(
    'NoSuchProposal',
    'VotingNotOpen',
    'VotesInOwnName',
    'NoProvisionalBallots',
    'OnRollAlready',
    'HasVotedOnPaper',
    'ClaimIsSettled',
    'BallotFixed',
    'BallotAlreadyReceived',
    'InvalidChoice',
  )
  cast(@Command(CastProvisionalBallot) command: CastProvisionalBallot, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('provisional-ballot')
  @ForLinkedPersons()
  @Describes('Get the status of your provisional ballot')
  @Answers('ProvisionalClaim', claimRow)
  async own(@PathId('proposal') proposal: string, @Reading() at: Reading, @Viewing() viewer: Somebody) {
    const { position, vote, voted, tables } = await this.readClaimTables(proposal, at, viewer);
    const row = tables.claim.get(ballotKey(vote, viewer.person)) ?? notFound('provisional ballot', viewer.person);
    return answer(position, this.decryptClaim(row, voted));
  }

  @Get('claims')
  @ForLinkedPersons()
  @Describes(
    'List claims to a place on the roll of the latest vote',
    'For stewards. No one can read a provisional ballot until its claim is upheld.',
  )
  @Answers('ProvisionalClaim', claimRow, 'page')
  @Rejects('StewardRequired')
  async list(
    @PathId('proposal') proposal: string,
    @Reading() at: Reading,
    @Listing(Paging) paging: Paging,
    @Viewing() viewer: Somebody,
  ) {
    if (!viewer.roles.includes('steward')) throw communityRejections.StewardRequired();
    const { position, vote, voted, tables } = await this.readClaimTables(proposal, at, viewer);
    const page = tables.claim.list({ where: { vote }, ...toListOptions(paging) });
    await this.disclosures.record(
      viewer,
      'claim',
      page.rows.map(({ voter }) => voter),
    );
    return answer(
      position,
      mapPage(page, (row) => this.decryptClaim(row, voted)),
    );
  }

  @Post('claims/:voter/findings')
  @ForLinkedPersons()
  @Describes(
    'Rule on a claim to a place on the roll',
    'For stewards, until the canvass ends. Two matching findings decide it. If it is still undecided then, the ballot does not count.',
  )
  @Rejects('NoSuchProposal', 'StewardRequired', 'OwnCase', 'CanvassOver', 'NoSuchClaim', 'ClaimIsSettled')
  find(@Command(FindOnClaim) command: FindOnClaim, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  private async readClaimTables(proposal: string, at: Reading, viewer: Somebody) {
    const status = await this.views.read(protocolStatusView, at);
    const voted = findVisibleProposal(status.tables, viewer, proposal) ?? notFound('proposal', proposal);
    const { position } = status;
    return {
      position,
      vote: currentVoteKey(voted),
      voted,
      tables: (await this.views.read(pollingView, { asOf: position, waitFor: position })).tables,
    };
  }

  private decryptClaim(row: ClaimRow, voted: ProposalRow) {
    const decrypt = (sealed: string) => this.secrets.open(sealed) ?? null;
    return {
      ...row,
      state: claimStateIn(voted, row),
      grounds: decrypt(row.grounds),
      findings: row.findings.map((one) => ({ ...one, reason: decrypt(one.reason) })),
    };
  }
}
