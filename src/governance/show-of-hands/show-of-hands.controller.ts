// Routes for a show of hands.
import { Controller, Post, Put } from '@nestjs/common';
import { Acting, Command, Commands, Describes, ForLinkedPersons, Rejects } from '#http';
import { CallShowOfHands, CountHands, NameTellers } from './show-of-hands.commands.ts';

@Controller('proposals/:proposal')
export class MeetingController {
  constructor(private readonly commands: Commands) {}

  @Post('show-of-hands')
  @ForLinkedPersons()
  @Describes(
    'Freeze a proposal for a show of hands',
    'For stewards, if the charter allows it. The session decides instead of an online vote, with the usual ' +
      'quorum of all members. If it ends without a count, the proposal goes back to deliberation. Next, stewards ' +
      'name the tellers, who enter the count.',
  )
  @Rejects(
    'NoSuchProposal',
    'WrongPhase',
    'StewardRequired',
    'OwnCase',
    'TextChanged',
    'NeedsRebase',
    'RegisterBeingEntered',
    'NoShowOfHands',
    'NotForShowOfHands',
    'NoSuchSession',
    'NotOnSessionAgenda',
    'SessionTooSoon',
    'VotingTooFar',
    'SunsetTooEarly',
    'ResolutionNotInForce',
    'ForTheOtherBody',
    'CommunityNotInForce',
    'CannotBeRequired',
    'PrivacyNotAllowed',
    'RollNotLaidOpen',
    'ObjectionsOpen',
  )
  call(@Command(CallShowOfHands) command: CallShowOfHands, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put('tellers')
  @ForLinkedPersons()
  @Describes(
    'Name or replace the tellers of a show of hands',
    'Two stewards must name the same two members, and cannot name themselves. One steward is enough if all the others are tellers.',
  )
  @Rejects('NoSuchProposal', 'NoHandsAwaited', 'HandsCounted', 'StewardRequired', 'TellerIsParty', 'AnotherSteward')
  nameTellers(@Command(NameTellers) command: NameTellers, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put('hands')
  @ForLinkedPersons()
  @Describes(
    'Enter the count of a show of hands',
    'For its tellers, while the session is open. It replaces your earlier count. ' +
      'The vote is certified once both have entered the same people and the same figures.',
  )
  @Rejects(
    'NoSuchProposal',
    'NoHandsAwaited',
    'HandsCounted',
    'NotATeller',
    'SessionNotOpen',
    'NotAllPresent',
    'HandsDoNotFit',
    'SecondOfficerNeeded',
  )
  count(@Command(CountHands) command: CountHands, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
