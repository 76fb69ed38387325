// Commands on faulty clauses: a guardian suspends one, and the service ends that.
import { IsIn, Matches } from 'class-validator';
import { SUSPENSION_GROUNDS, type SuspensionGround } from '#community';
import { Doc, IsInstant, Optional } from '#validation';
import { CODE } from '../proposals/clause.commands.ts';

class OnClause {
  @Matches(CODE, { message: 'protocol must be lower-case letters, digits and hyphens, at most 64' })
  readonly protocol!: string;

  @Matches(CODE, { message: 'clause must be lower-case letters, digits and hyphens, at most 64' })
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

/** Owed when the time of a suspension is over; no route takes it. */
export class EndSuspension extends OnClause {
  readonly charterRevision!: number;
}
