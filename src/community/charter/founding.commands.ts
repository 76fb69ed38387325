// Commands by which a community is founded.
import { IsBoolean, IsInt, IsLocale, IsTimeZone, IsUUID, Matches, Max, Min } from 'class-validator';
import { Personal } from '../../runtime/index.ts';
import { StatedRules } from '../shared-commands/index.ts';
import { IsText, Nested, Optional } from '../../validation/index.ts';

export class FoundCommunity {
  @IsText(200)
  readonly name!: string;

  /** IANA time zone in which deadlines are shown. */
  @IsTimeZone()
  @Matches(/^[A-Za-z]/, { message: 'timeZone must be a name such as Europe/Berlin: an offset does not follow summer time' })
  readonly timeZone!: string;

  /** Language of the charter, such as `de` or `pt-BR`. */
  @IsLocale()
  @Matches(/^[a-z]{2,3}(?:-|$)/i, { message: 'language must be a code such as de or pt-BR' })
  readonly language!: string;

  @IsText(50_000)
  readonly charterText!: string;

  /** Name of who founds. */
  @Personal()
  @IsText(200)
  readonly founderName!: string;

  /** How many founders there are, who founds included: the others are invited. */
  @IsInt()
  @Min(3)
  @Max(100)
  readonly founders!: number;

  @Optional()
  @Nested(() => StatedRules)
  readonly rules?: StatedRules;
}

export class AcceptCharter {}

export class ReplaceFounderInvitation {
  @IsUUID()
  readonly invitation!: string;

  /** The code went astray: it is to open nothing any more, although its time is not over. Possible until somebody has accepted the invitation. */
  @Optional()
  @IsBoolean()
  readonly lost?: boolean;
}
