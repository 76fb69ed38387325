import type { Instant } from '#kernel';
import type { Encrypted } from '#runtime';
import type { Office } from '../charter/offices.ts';
import type { DepartureReason, Misconduct, ReinstatementReason } from '../directory/member-suspension.ts';

/** Sent by the service at its first start after a restore. */
export class RecordRestore {
  readonly lastPosition!: number;
  readonly upTo!: Instant;
}

// The commands below repeat what had shut somebody out after the backup. Only the service sends them, after a restore.

class AboutPerson {
  readonly person!: string;
}

/** With `proposal`, the member was expelled. */
export class RepeatDeparture extends AboutPerson {
  readonly because?: DepartureReason;
  readonly proposal?: string;
}

/** With `proposal`, the role was recalled. */
export class RepeatLossOfRole extends AboutPerson {
  readonly role!: Office;
  readonly proposal?: string;
}

export class RepeatSuspension extends AboutPerson {
  readonly by!: readonly [string, ...string[]];
  readonly ground!: Misconduct;
  readonly reasons!: Encrypted;
  readonly until!: Instant;
}

/** So that a suspension which was lifted is not imposed again. */
export class RepeatReinstatement extends AboutPerson {
  readonly because!: ReinstatementReason;
}

export class RepeatRelinkingStop extends AboutPerson {
  readonly by!: string;
}

export class RepeatClaim extends AboutPerson {
  readonly identity!: string;
}

export class RepeatIdentityReplacement extends AboutPerson {
  readonly identity!: string;
  readonly fixesBallots?: true;
}

export class RepeatRemoval extends AboutPerson {
  readonly party!: string;
}

export class RepeatPartyExpulsion {
  readonly party!: string;
  readonly proposal!: string;
}
