// Commands on persons.
import { IsUUID } from 'class-validator';
import { Doc, Optional } from '#validation';

/** Owed after an invitation was accepted, and after the founding for the first founder. */
export class LinkPerson {
  @IsUUID()
  readonly person!: string;

  /** Absent for the first founder. */
  @Optional()
  @IsUUID()
  readonly invitation?: string;
}

export class MintToken {
  @Doc('Id of the person the token is for.')
  @IsUUID()
  readonly person!: string;
}
