import { IsUUID } from 'class-validator';
import { Doc, NeedsPin, Optional } from '#validation';

/** Sent by the service after an invitation is accepted, and for the first founder after the founding. */
export class LinkPerson {
  @IsUUID()
  readonly person!: string;

  /** Absent for the first founder. */
  @Optional()
  @IsUUID()
  readonly invitation?: string;
}

@NeedsPin('access')
export class MintToken {
  @Doc('Id of the person the token is for. Default: you.')
  @Optional()
  @IsUUID()
  readonly person?: string;
}

/** Ends every token that has been issued for the sender so far. */
@NeedsPin('endAccess')
export class EndTokens {}
