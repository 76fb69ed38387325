// The API route for explaining a difference found on arrival.
import { Controller, Post } from '@nestjs/common';
import { Acting, Command, Commands, Describes, ForLinkedPersons, Rejects } from '#http';
import { ExplainDifference } from './difference.commands.ts';

@Controller('lots')
export class DifferenceController {
  constructor(private readonly commands: Commands) {}

  @Post(':lot/offers/:transfer/explanation')
  @ForLinkedPersons()
  @Describes(
    'Explain a difference between what was offered and what arrived',
    'For the giver, when the difference is more than 2%, or the lot is counted in pieces. The explanation ' +
      'changes no quantity.',
  )
  @Rejects('NoOpenDifference', 'NotTheGiver', 'InAnotherName')
  explain(@Command(ExplainDifference) command: ExplainDifference, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
