// The routes for a guardian's veto, and for a winner who declines.
import { Controller, Post } from '@nestjs/common';
import { Acting, Command, Commands, Describes, ForLinkedPersons, Rejects } from '#http';
import { DeclineRole, VetoProposal } from './enactment.commands.ts';

@Controller()
export class AftermathController {
  constructor(private readonly commands: Commands) {}

  @Post('proposals/:proposal/veto')
  @ForLinkedPersons()
  @Describes(
    'Veto a proposal that has passed',
    'For guardians, during the timelock. Once enough guardians have vetoed it, the voters decide whether to override them.',
  )
  @Rejects(
    'NoSuchProposal',
    'WrongPhase',
    'GuardianRequired',
    'NoVeto',
    'VetoWindowOver',
    'OwnCase',
    'GroundNotListed',
    'VetoedAlready',
  )
  veto(@Command(VetoProposal) command: VetoProposal, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('roles/:role/declining')
  @ForLinkedPersons()
  @Describes(
    'Decline a term that you have won',
    'Until it begins. Resigning from the role does not give up such a term.',
  )
  @Rejects('NoTermWon')
  decline(@Command(DeclineRole) command: DeclineRole, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
