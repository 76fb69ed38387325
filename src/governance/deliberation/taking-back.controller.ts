import { Controller, Post } from '@nestjs/common';
import { Acting, Command, Commands, Creates, Describes, ForLinkedPersons, Rejects } from '#http';
import { TakeBackVote } from './taking-back.commands.ts';

@Controller('proposals')
export class TakingBackController {
  constructor(private readonly commands: Commands) {}

  @Post(':proposal/correction')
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
}
