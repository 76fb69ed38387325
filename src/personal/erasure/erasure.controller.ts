// Routes for erasing a person's name and personal texts.
import { Controller, Delete, Post } from '@nestjs/common';
import { Acting, Command, Commands, Describes, ForLinkedPersons, ForOperator, Rejects } from '#http';
import { DropErasureRequest, ErasePerson, OrderErasure, RequestErasure } from './erasure.commands.ts';

const NOTHING_TO_ERASE = ['NobodyToErase', 'AlreadyErased'];
const STILL_HERE = ['StillAMember', 'StillApplying', 'StillRepresenting'];

@Controller()
export class ErasureController {
  constructor(private readonly commands: Commands) {}

  @Post('persons/:person/erasure-request')
  @ForLinkedPersons()
  @Describes(
    'Ask for a name and personal texts to be erased',
    'You can ask for your own erasure, which ends your membership at once. A steward can also ask on behalf of ' +
      'somebody who has left. Next, a steward who did not make the request carries it out with `POST ' +
      '/persons/{person}/erasure`.',
  )
  @Rejects(
    ...NOTHING_TO_ERASE,
    ...STILL_HERE,
    'StewardRequired',
    'PersonRequired',
    'RoleMinimum',
    'ErasureAlreadyRequested',
  )
  request(@Command(RequestErasure) command: RequestErasure, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete('persons/:person/erasure-request')
  @ForLinkedPersons()
  @Describes('Withdraw or decline a request for erasure', 'For the person and for stewards. It restores no membership.')
  @Rejects('StewardRequired', 'ErasureNotRequested')
  drop(@Command(DropErasureRequest) command: DropErasureRequest, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('persons/:person/erasure')
  @ForLinkedPersons()
  @Describes(
    'Erase a name and personal texts, as requested',
    'For a steward who did not make the request. It destroys the person’s key and ends their sign-ins, and cannot be undone.',
  )
  @Rejects(...NOTHING_TO_ERASE, ...STILL_HERE, 'StewardRequired', 'ErasureNotRequested', 'AnotherSteward')
  erase(@Command(ErasePerson) command: ErasePerson, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('erasures')
  @ForOperator()
  @Describes(
    'Erase a name and personal texts, as the operator',
    'It needs no request, and also ends a membership. It cannot be undone. `biolithic erase` uses this route.',
  )
  @Rejects(...NOTHING_TO_ERASE, 'RoleMinimum')
  order(@Command(OrderErasure) command: OrderErasure, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
