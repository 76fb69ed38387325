// Rules for extending a vote or a wait, after a late swing, an outage or a restore.
import { MIN_OUTAGE, type Restore } from '#community';
import { after, instantOf, msOf, msOfDuration, type Duration, type Instant } from '#kernel';
import type { Extended, Extension, FrozenTerms } from './certificate.ts';

interface Timing {
  readonly frozen?: FrozenTerms & { readonly at: { readonly position: number } };
}

/**
 * Moves the late-swing window to a new closing time. If an outage interrupted the window, it keeps its start, so that a
 * swing before the outage still counts.
 */
export function shiftLateSwing(
  closesAt: Instant,
  { lateSwing, closesAt: before }: Pick<FrozenTerms, 'lateSwing' | 'closesAt'>,
  downSince?: Instant,
): Pick<FrozenTerms, 'lateSwing'> {
  if (!lateSwing) return {};
  const window = msOf(lateSwing.until) - msOf(before);
  const hasBegun = downSince !== undefined && downSince >= lateSwing.from;
  return {
    lateSwing: {
      from: hasBegun ? lateSwing.from : instantOf(msOf(closesAt) - window),
      until: instantOf(msOf(closesAt) + window),
    },
  };
}

/** The `watched` flag for an event that opens a vote. It is set if an outage would extend the vote. */
export const outageWatchFlag = ({ frozen }: Timing): { readonly watched?: true } =>
  frozen?.outage ? { watched: true } : {};

/**
 * The longest outage that a period puts up with: the charter's limit, or half the period if that is shorter. Undefined
 * if the charter sets none.
 */
export function outageLimitMs(outage: Duration | undefined, periodMs: number): number | undefined {
  const ruled = msOfDuration(outage ?? {});
  const half = Math.max(MIN_OUTAGE, Math.floor(periodMs / 2_000) * 1_000);
  return ruled === 0 ? undefined : Math.min(ruled, half);
}

/** A running service closes a vote well within this time of its deadline. */
export const CLOSED_IN_TIME = { minutes: 5 };

export interface Restored {
  /** The latest restore from a backup, if there was one. */
  readonly restore?: Restore | null | undefined;
  readonly now: Instant;
}

/** How long people get to repeat what a restore has lost. */
export const TIME_TO_REPEAT = { days: 2 };

/** Until when a vote must not close early, because a restore may have lost changes to its ballots. */
export const keptOpenAfterRestore = ({ frozen }: Timing, restore: Restored['restore']): Instant | undefined =>
  restore && frozen && frozen.at.position < restore.position ? after(restore.at, TIME_TO_REPEAT) : undefined;

/**
 * The restore that may have lost something that was done for this deadline, and has left too little time to do it again.
 * It moves the deadline whatever the charter says of outages.
 */
export function findRestoreAffecting(
  { frozen }: Timing,
  deadline: Instant,
  restore: Restored['restore'],
): Restore | undefined {
  if (!restore || !frozen || frozen.at.position > restore.position) return undefined;
  const isAffected = deadline > restore.upTo && deadline < after(restore.at, TIME_TO_REPEAT);
  return isAffected ? restore : findRestoreAffecting({ frozen }, deadline, restore.previous);
}

/** Whether a vote has already been extended for this reason. */
export const wasExtended = (extended: Extended | null | undefined, by: Extension): boolean =>
  extended === by || extended === 'Both';

/** Adds a reason to the record of why a vote was extended. */
export const addExtensionReason = (before: Extended | null | undefined, reason: Extension): Extended =>
  before && before !== reason ? 'Both' : reason;
