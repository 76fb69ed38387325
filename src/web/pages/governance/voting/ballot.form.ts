// The fields that the ballot form submits, and their conversion to a CastBallot command.
import { Transform } from 'class-transformer';
import { ArrayMaxSize, IsArray, IsIn, IsObject, IsUUID, Matches, MaxLength, ValidateIf } from 'class-validator';
import { CastBallot } from '#governance/voting/ballot.commands.ts';
import { Optional } from '#validation';
import { encodeChoice, isBlank } from '#web/kit/choice.ts';

/** Leaves out the options without a rank. Undefined if none has one. */
function keepRanked({ value }: { readonly value: unknown }): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const ranked = Object.entries(value).filter(([, place]) => typeof place === 'string' && !isBlank(place));
  return ranked.length === 0 ? undefined : Object.fromEntries(ranked);
}

export class FilledBallot {
  @IsUUID()
  readonly proposal!: string;

  /** The session that holds the vote, if one does. */
  @Optional()
  @IsUUID()
  readonly room?: string;

  /** Set if the hall is full, so that the next page must be short. */
  @Optional()
  @IsIn(['full'])
  readonly hall?: string;

  @Optional()
  @MaxLength(12_000)
  readonly choice?: string;

  @Optional()
  @IsIn(['approval', 'ranked'])
  readonly method?: string;

  @Optional()
  @IsArray()
  @ArrayMaxSize(100)
  @Matches(/^(?:[a-z0-9-]+| +)$/, { each: true })
  readonly approved?: readonly string[];

  /** Required in a ranked vote: a ballot that ranks no option is incomplete. */
  @Transform(keepRanked)
  @ValidateIf(({ method }: FilledBallot) => method === 'ranked')
  @IsObject()
  readonly rank?: Readonly<Record<string, string>>;
}

export const toCastBallot = (filled: FilledBallot): CastBallot =>
  Object.assign(new CastBallot(), { proposal: filled.proposal, choice: encodeChoice(filled) });
