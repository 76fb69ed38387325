// The route by which a guardian suspends a faulty clause.
import { Controller, Post } from '@nestjs/common';
import { Acting, Command, Commands, Describes, ForLinkedPersons, Rejects } from '#http';
import { SuspendClause } from './suspension.commands.ts';

@Controller('protocols/:protocol/clauses/:clause')
export class SuspensionController {
  constructor(private readonly commands: Commands) {}

  @Post('suspension')
  @ForLinkedPersons()
  @Describes(
    'Suspend a faulty clause',
    'Each guardian can do this once, for up to 72 hours between them. ' +
      'The clause then applies again, unless a vote has changed or repealed its protocol. ' +
      'Untouchable materials stay off limits to outsiders.',
  )
  @Rejects('GuardianRequired', 'ProtocolNotInForce', 'NoSuchClause', 'OwnCase', 'SuspendedBefore', 'SuspensionTooLong')
  suspend(@Command(SuspendClause) command: SuspendClause, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
