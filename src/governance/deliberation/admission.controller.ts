// Routes for ruling a proposal inadmissible, sponsoring it, taking it over, and taking its vote back.
import { Controller, Delete, Get, Post, Put } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import type { Viewer } from '#kernel';
import {
  Acting,
  Answers,
  Command,
  Commands,
  Creates,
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
  rowOf,
} from '#http';
import { toListOptions } from '#runtime';
import {
  FindInadmissible,
  SponsorProposal,
  TakeBackVote,
  TakeOverProposal,
  WithdrawSponsorship,
} from '../proposals/proposal.commands.ts';
import { sponsorsView } from './sponsors.view.ts';

const sponsorRow = rowOf(sponsorsView.tables.sponsor, {
  key: '`<ProposalId>/<PersonId>`.',
  textRevision: {
    minimum: 1,
    description: 'The revision that they sponsored. The sponsorship does not carry over to later revisions.',
  },
  sponsor: 'The sponsor’s id.',
  sponsoredAt: 'When they sponsored the proposal.',
});

@Controller('proposals/:proposal')
export class AdmissionController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Post('inadmissibility')
  @ForLinkedPersons()
  @Describes(
    'Rule a submitted proposal inadmissible',
    'For stewards other than the proposer. Enough sponsors can overturn the ruling.',
  )
  @Rejects('NoSuchProposal', 'WrongPhase', 'StewardRequired', 'OwnProposal', 'OwnCase', 'TextChanged')
  find(@Command(FindInadmissible) command: FindInadmissible, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put('sponsorship')
  @ForLinkedPersons()
  @Describes(
    'Sponsor a proposal awaiting admission',
    'For members other than the proposer. The charter says how many sponsors it takes to admit a proposal ' +
      'without a steward. A revised text must be sponsored again.',
  )
  @Rejects(
    'NoSuchProposal',
    'MembersOnly',
    'OwnProposal',
    'WrongPhase',
    'CommunityNotInForce',
    'TextChanged',
    'SponsoredAlready',
  )
  sponsor(@Command(SponsorProposal) command: SponsorProposal, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete('sponsorship')
  @ForLinkedPersons()
  @Describes('Withdraw your sponsorship', 'Possible until the proposal is admitted.')
  @Rejects('NoSuchProposal', 'MembersOnly', 'OwnProposal', 'WrongPhase', 'NoSponsorship')
  withdraw(@Command(WithdrawSponsorship) command: WithdrawSponsorship, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('takeover')
  @ForLinkedPersons()
  @Describes(
    'Take over a proposal whose proposer has left',
    'Makes you the proposer. Possible while it is in deliberation or needs a rebase: for its sponsors in the first ' +
      'week, then for any member.',
  )
  @Rejects('NoSuchProposal', 'MembersOnly', 'WrongPhase', 'ProposerIsMember', 'OwnCase', 'SponsorsFirst')
  takeOver(@Command(TakeOverProposal) command: TakeOverProposal, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('correction')
  @ForLinkedPersons()
  @Creates()
  @Describes(
    'Take your proposal’s vote back, to correct the text',
    'Possible once, while nobody else has a ballot in it. The proposal is withdrawn, and `id` is a copy for you to revise and submit.',
  )
  @Rejects(
    'NoSuchProposal',
    'NotTheProposer',
    'MembersOnly',
    'WrongPhase',
    'NotOnesOwn',
    'TakenBackBefore',
    'VoteCannotBeTakenBack',
    'SomebodyHasVoted',
  )
  takeBack(@Command(TakeBackVote) command: TakeBackVote, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('sponsors')
  @ForLinkedPersons()
  @Describes('List a proposal’s sponsors', 'For members.')
  @Answers('Sponsor', sponsorRow, 'page')
  @Rejects('MembersOnly')
  async sponsors(
    @PathId('proposal') proposal: string,
    @Reading() at: Reading,
    @Listing(Paging) paging: Paging,
    @Viewing() viewer: Viewer,
  ) {
    assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(sponsorsView, at);
    return answer(position, tables.sponsor.list({ where: { proposal }, ...toListOptions(paging) }));
  }
}
