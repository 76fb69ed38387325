// Routes for casting and withdrawing a ballot, reminding voters, closing a vote early, and listing ballots.
import { Controller, Delete, Get, Post, Put } from '@nestjs/common';
import { toListOptions } from '#community';
import type { Viewer } from '#kernel';
import {
  Acting,
  Answers,
  Command,
  Commands,
  Describes,
  ForLinkedPersons,
  Listing,
  Paging,
  PathId,
  Reading,
  Rejects,
  Viewing,
  Views,
  answer,
  notFound,
  rowOf,
} from '#http';
import { protocolStatusView } from '../proposals/protocol-status.view.ts';
import { assertMembersOnly, currentVoteKey, findVisibleProposal } from '../proposals/queries.ts';
import { CloseEarly } from '../proposals/proposal.commands.ts';
import { CastBallot, WithdrawBallot } from './ballot.commands.ts';
import { RemindVoters } from './reminder.commands.ts';

const ballotRow = rowOf(protocolStatusView.tables.ballot, {
  choice: 'The choice in canonical form; null if the ballot is still sealed, spoiled or secret.',
  castAt: 'When the ballot was cast.',
  key: '`<vote>/<voter>`.',
});

@Controller('proposals/:proposal')
export class BallotController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Put('ballot')
  @ForLinkedPersons()
  @Describes('Cast a ballot', 'Replaces an earlier ballot of the same voter until the polls close.')
  @Rejects(
    'NoSuchProposal',
    'VotingNotOpen',
    'NotOnRoll',
    'VotesOnPaper',
    'HasVotedOnPaper',
    'VotesInOwnName',
    'InvalidChoice',
    'NotSealed',
    'SameChoice',
    'BallotCastTooOften',
    'BallotFixed',
  )
  cast(@Command(CastBallot) command: CastBallot, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete('ballot')
  @ForLinkedPersons()
  @Describes('Withdraw your ballot')
  @Rejects(
    'NoSuchProposal',
    'VotingNotOpen',
    'NotOnRoll',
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
    'Remind those who have not voted',
    'For stewards and the proposer, once in 24 hours for each proposal. It goes by email and push message as a `vote-closes` notice, to those who get them, but not to webhooks. `RemindedRecently` says in `from` when the next is possible.',
  )
  @Rejects('NoSuchProposal', 'NotYoursToRemind', 'VotingNotOpen', 'RemindedRecently')
  remind(@Command(RemindVoters) command: RemindVoters, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('early-close')
  @ForLinkedPersons()
  @Describes(
    'Close a vote early',
    'For stewards, if the charter allowed it at the freeze. Everybody on the roll must have cast their own ballot. ' +
      'Unless the vote is open and unanimous, no ballot may have changed for a late-swing period. No extension follows.',
  )
  @Rejects('NoSuchProposal', 'WrongPhase', 'StewardRequired', 'NoEarlyClose', 'BallotsMissing', 'BallotsTooRecent')
  closeEarly(@Command(CloseEarly) command: CloseEarly, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('ballots')
  @ForLinkedPersons()
  @Describes(
    'Ballots in the latest vote, by voter',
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
