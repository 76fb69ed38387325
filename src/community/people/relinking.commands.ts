// Commands by which a person who has lost the own identity is known by another one.
import { IsBoolean, IsString, IsUUID, Length } from 'class-validator';
import { Optional, WithoutSpaces } from '../../validation/index.ts';

class OnPerson {
  @IsUUID()
  readonly person!: string;
}

export class MoveRelinking extends OnPerson {
  /** The person gets the code in a printed letter, and so has more time: for who is a member by a register and has no identity yet. */
  @Optional()
  @IsBoolean()
  readonly byLetter?: boolean;
}

/** By the new identity. */
export class ClaimPerson extends OnPerson {
  /** As it was told by the steward, or stands in the letter. */
  @IsString()
  @Length(16, 43)
  @WithoutSpaces()
  readonly code!: string;
}

export class ConfirmRelinking extends OnPerson {
  /** The identity that has claimed to be this person: as the person says it is the own one. */
  @IsUUID()
  readonly identity!: string;
}

export class StopRelinking extends OnPerson {}

/** Owed when nobody has stopped it in time. */
export class ReplaceIdentity extends OnPerson {}
