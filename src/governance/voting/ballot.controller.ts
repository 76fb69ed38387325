// Routes for casting and withdrawing a ballot, reminding voters, closing a vote early, and listing ballots.
import { Controller, Delete, Get, Post, Put } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import type { Viewer } from '#kernel';
import {
  Acting,
  Answers,
  Command,
  Commands,
  Describes,
  ForLinkedPersons,
  Listing,
  LogReader,
  Obligations,
  Paging,
  PathId,
  Reading,
  Rejects,
  ServiceClock,
  Viewing,
  Views,
  answer,
  notFound,
  rowOf,
  uuid,
} from '#http';
import { toListOptions } from '#runtime';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { currentVoteKey, findVisibleProposal } from '../protocol-status/protocol-status.queries.ts';
import { CastBallot, CloseEarly, WithdrawBallot } from './ballot.commands.ts';
import { isOpeningDue } from './rejections.ts';
import { RemindVoters } from './reminder.commands.ts';

const ballotRow = rowOf(protocolStatusView.tables.ballot, {
  choice: 'The choice in canonical form; null if the ballot is still sealed, spoiled or secret.',
  castAt: 'When the ballot was cast.',
  enteredBy: {
    type: 'array',
    items: uuid(),
    description: 'The two stewards who entered the ballot for a member without a sign-in; otherwise null.',
  },
  key: '`<vote>/<voter>`.',
});

@Controller('proposals/:proposal')
export class BallotController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly obligations: Obligations,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
  ) {}

  @Put('ballot')
  @ForLinkedPersons()
  @Describes(
    'Vote: cast or change your ballot',
    'For members on the vote’s roll, while the vote is open. Voting again replaces your earlier ballot. After ' +
      'the polls close, the service counts the ballots and certifies the result: read it with `GET ' +
      '/proposals/{proposal}`. If you resend a secret ballot, `BallotAlreadyReceived` tells you that it arrived.',
  )
  @Rejects(
    'NoSuchProposal',
    'VotingNotOpen',
    'NotOnRoll',
    'NoLongerCouncillor',
    'VotesOnPaper',
    'HasVotedOnPaper',
    'VotesInOwnName',
    'InvalidChoice',
    'NotSealed',
    'SameChoice',
    'BallotCastTooOften',
    'BallotFixed',
    'BallotAlreadyReceived',
  )
  async cast(@Command(CastBallot) command: CastBallot, @Acting() acting: Acting) {
    try {
      return await this.commands.run(command, acting);
    } catch (error) {
      // The service opens a vote a moment after its time has come, and a program can be faster.
      if (!isOpeningDue(error, this.clock.now())) throw error;
      await this.obligations.settled(this.log.head().position);
      return this.commands.run(command, acting);
    }
  }

  @Delete('ballot')
  @ForLinkedPersons()
  @Describes('Withdraw your ballot', 'Possible until the polls close.')
  @Rejects(
    'NoSuchProposal',
    'VotingNotOpen',
    'NotOnRoll',
    'NoLongerCouncillor',
    'VotesOnPaper',
    'HasVotedOnPaper',
    'VotesInOwnName',
    'NoBallot',
    'BallotFixed',
  )
  withdraw(@Command(WithdrawBallot) command: WithdrawBallot, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('reminders')
  @ForLinkedPersons()
  @Describes(
    'Remind members who have not voted',
    'For stewards and the proposer, once in 24 hours for each proposal. The reminder is a `vote-closes` notice, ' +
      'sent by email and push message to those who get such notices, but not to webhooks. If it is too soon, ' +
      '`from` in the refusal `RemindedRecently` says when you can send the next.',
  )
  @Rejects('NoSuchProposal', 'NotYoursToRemind', 'VotingNotOpen', 'NoRemindersInRoom', 'RemindedRecently')
  remind(@Command(RemindVoters) command: RemindVoters, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('early-close')
  @ForLinkedPersons()
  @Describes(
    'Close a vote early',
    'For stewards, if the charter allowed it at the freeze. Everybody on the roll must have cast their own ' +
      'ballot. Unless the vote is open and unanimous, no ballot may have changed for as long as the proposal’s ' +
      '`earlyClose.quiet`. A vote that closes early is not extended.',
  )
  @Rejects('NoSuchProposal', 'WrongPhase', 'StewardRequired', 'NoEarlyClose', 'BallotsMissing', 'BallotsTooRecent')
  closeEarly(@Command(CloseEarly) command: CloseEarly, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('ballots')
  @ForLinkedPersons()
  @Describes(
    'List the ballots in the latest vote, by voter',
    'For members. If the ballots are secret or still sealed, it shows only who voted and when.',
  )
  @Answers('Ballot', ballotRow, 'page')
  @Rejects('MembersOnly')
  async ballots(
    @PathId('proposal') proposal: string,
    @Reading() at: Reading,
    @Listing(Paging) paging: Paging,
    @Viewing() viewer: Viewer,
  ) {
    assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(protocolStatusView, at);
    const page = findVisibleProposal(tables, viewer, proposal) ?? notFound('proposal', proposal);
    return answer(position, tables.ballot.list({ where: { vote: currentVoteKey(page) }, ...toListOptions(paging) }));
  }
}
