// Routes for disputes about votes.
import { Controller, Get, Post, Put } from '@nestjs/common';
import { toListOptions } from '#community';
import type { Viewer } from '#kernel';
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
  text,
  uuid,
  uuids,
  Viewing,
  Views,
} from '#http';
import { CorrectDispute, GiveOpinion, OpenDispute } from './dispute.commands.ts';
import { BENCHES, FINDINGS, IRREGULARITIES, REMEDIES, type Bench, type RecountOnRecord } from './dispute.events.ts';
import { DISPUTE_STATES, findDispute, listDisputes, disputesView, type Opinion } from './dispute.view.ts';
import { recountedVote } from '../voting/checking.controller.ts';
import { protocolStatusView } from '../proposals/protocol-status.view.ts';
import { assertMembersOnly, findVisibleProposal } from '../proposals/queries.ts';

const finding = { type: 'string', enum: FINDINGS };
const disputeRow = rowOf(
  disputesView.tables.dispute,
  {
    key: { format: 'uuid', description: 'The dispute’s id.' },
    state: { enum: DISPUTE_STATES, description: 'The status of the dispute.' },
    irregularity: { enum: IRREGULARITIES, description: 'The kind of irregularity alleged.' },
    affected: { minimum: 1, description: 'The minimum number of voters whose ballots are said to be affected.' },
    remedy: { enum: REMEDIES, description: 'The remedy requested.' },
    reasons: { type: ['string', 'null'], description: 'Why the vote is disputed; null if the text was erased.' },
    heardIn: { format: 'uuid', description: 'Id of the dispute that this one has joined, if any.' },
    until: 'The deadline for a ruling. Without one, the decision stands.',
    lot: {
      ...objectOf<{
        readonly secret: string | null;
        readonly seed: string;
        readonly office: Bench;
        readonly candidates: readonly string[];
        readonly arbiters: readonly string[];
      }>({
        secret: {
          type: ['string', 'null'],
          description:
            'The service’s contribution to the seed. It committed to this beforehand, in the event `ProposalContestable`.',
        },
        seed: { type: 'string', description: 'SHA-256 over three lines: root of the sealed roll, secret, DisputeId.' },
        office: { enum: BENCHES, description: 'The candidates’ role. Stewards stand in if no arbiter is eligible.' },
        candidates: uuids('Ids of everyone who could have been drawn.'),
        arbiters: uuids(
          'The candidates with the lowest SHA-256 of the seed, a line feed and their id, in that order. ' +
            'The next in line replaces anyone who leaves office before giving an opinion.',
        ),
      }),
      description: 'How the arbiters were drawn; null before the draw.',
    },
    opinions: {
      type: 'array',
      items: objectOf<Opinion>({
        arbiter: uuid('The arbiter’s id.'),
        finding: { ...finding, description: 'The arbiter’s finding.' },
        reasons: text('The arbiter’s reasons, which all members can read.'),
        at: { type: 'string', format: 'date-time', description: 'When the opinion was given.' },
      }),
      description: 'The arbiters’ opinions so far.',
    },
    recount: {
      ...objectOf<RecountOnRecord>({
        recounted: { ...recountedVote, description: 'The result of the recount.' },
        agrees: { type: 'boolean', description: 'Whether the counts, roll and outcome match the certificate.' },
      }),
      description: 'The recount, if there was one.',
    },
    round: 'Which vote on the proposal this is about, counting from 1.',
    by: 'Id of the person who opened the dispute.',
    openedAt: 'When the dispute was opened.',
  },
  {
    joinedAt: { type: ['string', 'null'], format: 'date-time', description: 'When the last claim joined this one.' },
  },
);

@Controller('proposals/:proposal/disputes')
export class DisputeController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Dispute a vote',
    'Open during the dispute period to anyone who was on the roll, was struck off it or claimed a place on it, to the proposer, ' +
      'and to any person or party the measure is about. Enactment waits for the ruling, except for emergency decisions. ' +
      'Arbiters are drawn at random. A dispute with the same irregularity and remedy as an open one joins it.',
  )
  @Rejects(
    'NoSuchProposal',
    'NotContestable',
    'NoStanding',
    'DisputedAlready',
    'TooManyDisputes',
    'RecountedAlready',
    'CouldNotChangeOutcome',
  )
  open(@Command(OpenDispute) command: OpenDispute, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put(':dispute')
  @ForLinkedPersons()
  @Describes(
    'Correct your dispute',
    'You can change the number affected and your reasons until an arbiter gives an opinion. ' +
      'The irregularity and remedy are fixed, because others may have joined.',
  )
  @Rejects('NoSuchDispute', 'NotTheDisputant', 'DisputeSettled', 'HeardAlready', 'CouldNotChangeOutcome')
  correct(@Command(CorrectDispute) command: CorrectDispute, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':dispute/opinions')
  @ForLinkedPersons()
  @Describes(
    'Rule on a dispute, as one of its arbiters',
    'The majority decides, and the remedy is applied automatically.',
  )
  @Rejects('NoSuchDispute', 'DisputeSettled', 'NotAnArbiter', 'OpinionGivenAlready')
  opine(@Command(GiveOpinion) command: GiveOpinion, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @Describes('Disputes on a proposal’s votes, newest first', 'For members.')
  @Answers(disputeRow, 'page')
  @Rejects('MembersOnly')
  async list(
    @PathId('proposal') proposal: string,
    @Reading() at: Reading,
    @Listing(Paging) paging: Paging,
    @Viewing() viewer: Viewer,
  ) {
    await this.assertProposalVisible(proposal, at, viewer);
    const { position, tables } = await this.views.read(disputesView, at);
    return answer(position, listDisputes(tables, this.secrets, proposal, toListOptions(paging)));
  }

  @Get(':dispute')
  @ForLinkedPersons()
  @Describes('One dispute, with its arbiters, how they were drawn, and what they found', 'For members.')
  @Answers(disputeRow)
  @Rejects('MembersOnly')
  async one(
    @PathId('proposal') proposal: string,
    @PathId('dispute') dispute: string,
    @Reading() at: Reading,
    @Viewing() viewer: Viewer,
  ) {
    await this.assertProposalVisible(proposal, at, viewer);
    const { position, tables } = await this.views.read(disputesView, at);
    return answer(position, findDispute(tables, this.secrets, proposal, dispute) ?? notFound('dispute', dispute));
  }

  private async assertProposalVisible(proposal: string, at: Reading, viewer: Viewer): Promise<void> {
    assertMembersOnly(viewer);
    const { tables } = await this.views.read(protocolStatusView, at);
    if (!findVisibleProposal(tables, viewer, proposal)) notFound('proposal', proposal);
  }
}
