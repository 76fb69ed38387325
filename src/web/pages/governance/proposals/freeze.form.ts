// The fields of the form that calls a vote, and their conversion to a FreezeProposal command.
import { IsBoolean, IsInt, IsISO8601, IsObject, IsUUID, Matches, Max, Min, ValidateIf } from 'class-validator';
import { FreezeProposal } from '#governance/proposals/proposal.commands.ts';
import { Optional } from '#validation';
import { parseTypedTime } from '#web/kit/backdate-field.tsx';
import type { Visit } from '#web/visit.ts';

export class FilledFreeze {
  @IsUUID()
  readonly proposal!: string;

  @IsInt()
  @Min(1)
  @Max(1_000_000_000)
  readonly textRevision!: number;

  /** The last day of voting, in the community's time zone. Defaults to the shortest vote that the charter allows. */
  @ValidateIf(({ lastDay }: FilledFreeze) => Boolean(lastDay))
  @Matches(/^\d{4}-\d\d-\d\d$/)
  @IsISO8601({ strict: true })
  readonly lastDay?: string;

  /** Set for a sealed vote, whose command must list the trustees even if none is ticked. */
  @Optional()
  @IsBoolean()
  readonly sealed?: boolean;

  /** The ticked trustees, keyed by public key. */
  @Optional()
  @IsObject()
  readonly trustees?: Readonly<Record<string, string>>;
}

export function toFreezeProposal(visit: Visit, filled: FilledFreeze): FreezeProposal {
  const { proposal, textRevision, lastDay, sealed, trustees = {} } = filled;
  return Object.assign(new FreezeProposal(), {
    proposal,
    textRevision,
    ...(lastDay ? { closesAt: parseTypedTime(visit, lastDay) } : {}),
    ...(sealed ? { trusteeKeys: Object.keys(trustees) } : {}),
  });
}
