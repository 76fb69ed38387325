// The route for a guardian's veto.
import { Controller, Post } from '@nestjs/common';
import { Acting, Command, Commands, Describes, ForLinkedPersons, Rejects } from '#http';
import { VetoProposal } from './enactment.commands.ts';

@Controller('proposals/:proposal')
export class AftermathController {
  constructor(private readonly commands: Commands) {}

  @Post('veto')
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
}
