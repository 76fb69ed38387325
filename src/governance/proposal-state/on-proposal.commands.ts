// Base classes for commands about an existing proposal.
import { IsInt, IsUUID, Max, Min } from 'class-validator';
import { Doc } from '#validation';

export class OnProposal {
  @IsUUID()
  readonly proposal!: string;
}

/** A command that names the revision its sender read, in case the proposer has changed the text since. */
export class OnText extends OnProposal {
  @Doc('The proposal’s `textRevision` that you read. If the text has changed since, you get `TextChanged`.')
  @IsInt()
  @Min(1)
  @Max(1_000_000_000)
  readonly textRevision!: number;
}
