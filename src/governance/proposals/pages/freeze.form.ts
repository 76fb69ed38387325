// Calling a vote: from the form's fields to the command.
import { IsBoolean, IsInt, IsISO8601, IsObject, IsUUID, Matches, Max, Min, ValidateIf } from 'class-validator';
import { FreezeProposal } from '../../commands/index.ts';
import { Optional } from '#validation';
import { typedMoment } from '#web/kit/earlier.tsx';
import type { Visit } from '#web/visit.ts';

export class FilledFreeze {
  @IsUUID()
  readonly proposal!: string;

  @IsInt()
  @Min(1)
  @Max(1_000_000_000)
  readonly textRevision!: number;

  /** In the community's time zone. Without it, the vote is as short as the charter allows. */
  @ValidateIf(({ lastDay }: FilledFreeze) => Boolean(lastDay))
  @Matches(/^\d{4}-\d\d-\d\d$/)
  @IsISO8601({ strict: true })
  readonly lastDay?: string;

  /** A sealed vote must say who opens it, even if no trustee is ticked. */
  @Optional()
  @IsBoolean()
  readonly sealed?: boolean;

  /** The ticked boxes, by the trustees' public keys. */
  @Optional()
  @IsObject()
  readonly trustees?: Readonly<Record<string, string>>;
}

export function freezeOf(visit: Visit, filled: FilledFreeze): FreezeProposal {
  const { proposal, textRevision, lastDay, sealed, trustees = {} } = filled;
  return Object.assign(new FreezeProposal(), {
    proposal,
    textRevision,
    ...(lastDay ? { closesAt: typedMoment(visit, lastDay) } : {}),
    ...(sealed ? { trusteeKeys: Object.keys(trustees) } : {}),
  });
}
