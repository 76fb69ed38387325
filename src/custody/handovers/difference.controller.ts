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
    'Answer for a difference',
    'For the giver, when what arrived differs from the offer by more than the tolerance. The answer changes no quantity.',
  )
  @Rejects('NoOpenDifference', 'NotTheGiver', 'InAnotherName')
  explain(@Command(ExplainDifference) command: ExplainDifference, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
