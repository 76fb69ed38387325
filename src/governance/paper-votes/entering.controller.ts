// The route for the ballots that stewards enter for members who have no sign-in.
import { Controller, Put } from '@nestjs/common';
import { Acting, Command, Commands, Describes, ForLinkedPersons, Rejects } from '#http';
import { EnterBallot } from './entering.commands.ts';

@Controller('proposals/:proposal/ballot-entries/:voter')
export class EnteredBallotController {
  constructor(private readonly commands: Commands) {}

  @Put()
  @ForLinkedPersons()
  @Describes(
    'Enter or confirm the ballot of a member without a sign-in',
    'For stewards other than the proposal’s proposer and subjects, if its `enteredBallots` is true. The ballot is ' +
      'cast once a second steward sends the same choice. Another choice replaces the unconfirmed one.',
  )
  @Rejects(
    'NoSuchProposal',
    'StewardRequired',
    'VotingNotOpen',
    'NoEnteredBallots',
    'StewardInvolved',
    'NotOnRoll',
    'VoterHasSignIn',
    'HasVotedOnPaper',
    'InvalidChoice',
    'AlreadyEntered',
    'SecondStewardNeeded',
    'BallotCastTooOften',
  )
  enter(@Command(EnterBallot) command: EnterBallot, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
