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
    'For guardians. Each can suspend a clause once, and their suspensions can last 72 hours in total. The clause ' +
      'then applies again, unless a vote has changed or repealed its protocol. Untouchable materials stay off ' +
      'limits to outsiders.',
  )
  @Rejects('GuardianRequired', 'ProtocolNotInForce', 'NoSuchClause', 'OwnCase', 'SuspendedBefore', 'SuspensionTooLong')
  suspend(@Command(SuspendClause) command: SuspendClause, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
