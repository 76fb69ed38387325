// A ballot as its page sends it.
import { ArrayMaxSize, IsArray, IsIn, IsObject, IsUUID, Matches, MaxLength, ValidateIf } from 'class-validator';
import { CastBallot } from '../../commands/index.ts';
import { Optional } from '#validation';
import { choiceIn } from './choice.ts';

export class FilledBallot {
  @IsUUID()
  readonly proposal!: string;

  @Optional()
  @MaxLength(12_000)
  readonly choice?: string;

  @Optional()
  @IsIn(['approval', 'ranked'])
  readonly method?: string;

  @Optional()
  @IsArray()
  @ArrayMaxSize(100)
  @Matches(/^[a-z0-9-]+$/, { each: true })
  readonly approved?: readonly string[];

  /** Who ranks nothing has not filled it in. */
  @ValidateIf(({ method }: FilledBallot) => method === 'ranked')
  @IsObject()
  readonly rank?: Readonly<Record<string, string>>;
}

export const ballotOf = (filled: FilledBallot): CastBallot =>
  Object.assign(new CastBallot(), { proposal: filled.proposal, choice: choiceIn(filled) });
