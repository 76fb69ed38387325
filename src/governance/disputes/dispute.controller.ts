// Routes for disputes about votes.
import { Controller, Get, Post, Put } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import type { Viewer } from '#kernel';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  notFound,
  Paging,
  PathId,
  Reading,
  Rejects,
  Secrets,
  Viewing,
  Views,
} from '#http';
import { toListOptions } from '#runtime';
import {
  AnswerDispute,
  CorrectDispute,
  CorrectDisputeAnswer,
  GiveOpinion,
  OpenDispute,
  StepAsideFromDispute,
} from './dispute.commands.ts';
import { disputeRow } from './dispute.schemas.ts';
import { findDispute, listDisputes, disputesView } from './dispute.view.ts';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { findVisibleProposal } from '../protocol-status/protocol-status.queries.ts';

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
      'Arbiters are drawn at random. A dispute with the same irregularity and remedy as an open one joins it, unless it names somebody new. ' +
      'If it joins one, `id` is that of your claim, and the event names the `dispute`.',
  )
  @Creates()
  @Rejects(
    'NoSuchProposal',
    'NotContestable',
    'NoStanding',
    'DisputedAlready',
    'TooManyDisputes',
    'RecountedAlready',
    'CouldNotChangeOutcome',
    'CannotBeNamed',
    'TooFewJudgesLeft',
  )
  open(@Command(OpenDispute) command: OpenDispute, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put(':dispute')
  @ForLinkedPersons()
  @Describes(
    'Correct your dispute',
    'You can change the number affected and your reasons until an arbiter gives an opinion. ' +
      'The irregularity and remedy are fixed, because others may have joined. See `wordings`.',
  )
  @Rejects(
    'NoSuchDispute',
    'NotTheDisputant',
    'DisputeSettled',
    'HeardAlready',
    'TooManyCorrections',
    'CouldNotChangeOutcome',
  )
  correct(@Command(CorrectDispute) command: CorrectDispute, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':dispute/answers')
  @ForLinkedPersons()
  @Describes('Give your side in a dispute that names you', 'You can answer once, until there is a ruling.')
  @Rejects('NoSuchDispute', 'DisputeSettled', 'NotNamedInDispute', 'DisputeAnsweredAlready')
  giveSide(@Command(AnswerDispute) command: AnswerDispute, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put(':dispute/answers')
  @ForLinkedPersons()
  @Describes('Correct your answer in a dispute', 'Possible until an arbiter gives an opinion. See `wordings`.')
  @Rejects('NoSuchDispute', 'NoAnswerToCorrect', 'DisputeSettled', 'HeardAlready', 'TooManyCorrections')
  correctSide(@Command(CorrectDisputeAnswer) command: CorrectDisputeAnswer, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':dispute/recusal')
  @ForLinkedPersons()
  @Describes(
    'Step aside from a dispute, as one of its arbiters',
    'Possible until you give an opinion. The next in the draw takes your place: an arbiter, else a steward, else a member.',
  )
  @Rejects('NoSuchDispute', 'DisputeSettled', 'NotAnArbiter', 'TooLateToStepAside', 'NobodyToStepIn')
  stepAside(@Command(StepAsideFromDispute) command: StepAsideFromDispute, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':dispute/opinions')
  @ForLinkedPersons()
  @Describes(
    'Rule on a dispute, as one of its arbiters',
    'The majority decides, and the remedy is applied automatically. ' +
      'Arbiters must wait until everybody named has answered, or half of the time has passed.',
  )
  @Rejects('NoSuchDispute', 'DisputeSettled', 'NotAnArbiter', 'OtherSideNotHeard', 'OpinionGivenAlready')
  opine(@Command(GiveOpinion) command: GiveOpinion, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @Describes('List the disputes of a proposal’s votes', 'For members. Newest first.')
  @Answers('Dispute', disputeRow, 'page')
  @Rejects('MembersOnly')
  async list(
    @PathId('proposal') proposal: string,
    @Reading() at: Reading,
    @Listing(Paging) paging: Paging,
    @Viewing() viewer: Viewer,
  ) {
    await this.assertProposalVisible(proposal, at, viewer);
    const { position, tables } = await this.views.read(disputesView, at);
    const reader = { viewer, open: (sealed: string) => this.secrets.open(sealed) };
    return answer(position, listDisputes(tables, reader, proposal, toListOptions(paging)));
  }

  @Get(':dispute')
  @ForLinkedPersons()
  @Describes('Get a dispute, with its arbiters, their draw and their findings', 'For members.')
  @Answers('Dispute', disputeRow)
  @Rejects('MembersOnly')
  async one(
    @PathId('proposal') proposal: string,
    @PathId('dispute') dispute: string,
    @Reading() at: Reading,
    @Viewing() viewer: Viewer,
  ) {
    await this.assertProposalVisible(proposal, at, viewer);
    const { position, tables } = await this.views.read(disputesView, at);
    const reader = { viewer, open: (sealed: string) => this.secrets.open(sealed) };
    return answer(position, findDispute(tables, reader, proposal, dispute) ?? notFound('dispute', dispute));
  }

  private async assertProposalVisible(proposal: string, at: Reading, viewer: Viewer): Promise<void> {
    assertMembersOnly(viewer);
    const { tables } = await this.views.read(protocolStatusView, at);
    if (!findVisibleProposal(tables, viewer, proposal)) notFound('proposal', proposal);
  }
}
