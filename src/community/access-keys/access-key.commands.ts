import { IsBoolean, IsIn, IsISO8601, IsUUID } from 'class-validator';
import type { Day } from '#kernel';
import { Doc, IsText, NeedsPin, Optional } from '#validation';
import { READING_KINDS, type ReadingKind } from './access-key.ts';

@NeedsPin('access')
export class CreateAccessKey {
  @Doc('`screen` for a link that opens the wall, or `read` for a bearer key that reads the figures.')
  @IsIn(READING_KINDS)
  readonly kind!: ReadingKind;

  @Doc('Where it is used, such as "Library foyer". Members can read this.')
  @IsText(100)
  readonly name!: string;

  @Doc('Whether a read key also opens `/holdings` and `/siphon-attempts`. Keep such a key out of public pages.')
  @Optional()
  @IsBoolean()
  readonly readsCustody?: boolean;

  @Doc('Whether a read key also opens `/incidents` and `/sabotage`, without people, places or statements.')
  @Optional()
  @IsBoolean()
  readonly readsDefence?: boolean;
}

export class RevokeAccessKey {
  @IsUUID()
  readonly accessKey!: string;
}

export class TakeOverAccessKey {
  @IsUUID()
  readonly accessKey!: string;
}

/** Sent by the service when a key's holder is no longer a member. */
export class ScheduleAccessKeyEnd {
  readonly accessKey!: string;
}

/** Sent by the service when nobody has taken a key over in time. */
export class EndAccessKey {
  readonly accessKey!: string;
}

/** Sent by the service when a key is first used on a day. */
export class NoteAccessKeyUse {
  @IsUUID()
  readonly accessKey!: string;

  @IsISO8601({ strict: true })
  readonly day!: Day;
}
