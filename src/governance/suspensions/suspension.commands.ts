// Commands for faulty clauses: a guardian suspends a clause, and the service ends the suspension.
import { IsIn, Matches } from 'class-validator';
import { SUSPENSION_GROUNDS, type SuspensionGround } from '#community';
import { Doc, IsInstant, Optional } from '#validation';
import { CODE } from '../proposal-state/clause.commands.ts';

class OnClause {
  @Matches(CODE, { message: 'protocol must be up to 64 lower-case letters, digits and hyphens' })
  readonly protocol!: string;

  @Matches(CODE, { message: 'clause must be up to 64 lower-case letters, digits and hyphens' })
  readonly clause!: string;
}

export class SuspendClause extends OnClause {
  @Doc('The ground for suspending the clause.')
  @IsIn(SUSPENSION_GROUNDS)
  readonly ground!: SuspensionGround;

  @Doc('When the suspension ends. The default, and the latest allowed, is 72 hours from now.')
  @Optional()
  @IsInstant()
  readonly until?: string;
}

/** Sent by a process when a suspension expires. It has no route. */
export class EndSuspension extends OnClause {
  readonly charterRevision!: number;
}
