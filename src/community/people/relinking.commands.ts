// Commands for relinking, which gives a new identity to a person who has lost theirs.
import { IsBoolean, IsString, IsUUID, Length } from 'class-validator';
import { Doc, Optional, WithoutSpaces } from '#validation';

class OnPerson {
  @IsUUID()
  readonly person!: string;
}

export class MoveRelinking extends OnPerson {
  @Doc(
    'Allows more time because the code goes out in a printed letter. For members imported from a register who have no identity yet.',
  )
  @Optional()
  @IsBoolean()
  readonly byLetter?: boolean;
}

/** Sent by a new identity, to claim that it belongs to an existing person. */
export class ClaimPerson extends OnPerson {
  @Doc('The code from the steward or the letter.')
  @IsString()
  @Length(16, 43)
  @WithoutSpaces()
  readonly code!: string;
}

export class ConfirmRelinking extends OnPerson {
  @Doc('The identity to confirm: the one in `claimedBy` that the person says is theirs.')
  @IsUUID()
  readonly identity!: string;
}

export class StopRelinking extends OnPerson {}

/**
 * Switches the person to their new identity. Sent by the service once the deadline for stopping the relinking has
 * passed.
 */
export class ReplaceIdentity extends OnPerson {}
