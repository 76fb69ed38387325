// Rules for extending a vote, and for restarting its deadlines after an outage or a restore.
import type { Restore } from '#community';
import { after, instantOf, msOf, type Duration, type Instant } from '#kernel';
import type { Extended, Extension, FrozenTerms } from './certificate.ts';

interface Timing {
  readonly frozen?: FrozenTerms & { readonly at: { readonly position: number } };
  readonly again?: boolean;
}

/** Moves the late-swing window to a new closing time, keeping its length. */
export function shiftLateSwing(
  closesAt: Instant,
  { lateSwing }: Pick<FrozenTerms, 'lateSwing'>,
): Pick<FrozenTerms, 'lateSwing'> {
  if (!lateSwing) return {};
  const window = (msOf(lateSwing.until) - msOf(lateSwing.from)) / 2;
  return { lateSwing: { from: instantOf(msOf(closesAt) - window), until: instantOf(msOf(closesAt) + window) } };
}

/** The `watched` flag for an event that opens a vote. It is set if an outage would extend the vote. */
export const outageWatchFlag = ({ frozen }: Timing): { readonly watched?: true } =>
  frozen?.outage ? { watched: true } : {};

/**
 * Whether a waiting period should start again in full because of an outage. It should if the service handles the
 * period's deadline late, by more than the vote's outage limit. Nobody can then tell how much of the period was usable.
 * A period restarts only once.
 */
export const restartsAfterOutage = ({ frozen, again = false }: Timing, until: Instant, now: Instant): boolean =>
  !again && frozen?.outage !== undefined && now > after(until, frozen.outage);

/** A running service closes a vote well within this time of its deadline. */
export const CLOSED_IN_TIME = { minutes: 5 };

export interface Restored {
  /** The latest restore from a backup, if there was one. */
  readonly restore?: Restore | null | undefined;
  readonly now: Instant;
}

/** How long people get to repeat what a restore has lost. */
const TIME_TO_REPEAT = { days: 2 };

/** Until when a vote must not close early, because a restore may have lost changes to its ballots. */
export const keptOpenAfterRestore = ({ frozen }: Timing, restore: Restored['restore']): Instant | undefined =>
  restore && frozen && frozen.at.position < restore.position ? after(restore.at, TIME_TO_REPEAT) : undefined;

/**
 * A new deadline, if a restore may have lost something that was done for this one, and has left too little time to do it
 * again. That holds whatever the charter says of outages, and after any earlier extension.
 */
export function reopenAfterRestore(
  { frozen }: Timing,
  until: Instant,
  { restore, now }: Restored,
): Instant | undefined {
  if (!restore || !frozen || frozen.at.position > restore.position) return undefined;
  const isAffected = until > restore.upTo && until < after(restore.at, TIME_TO_REPEAT);
  return isAffected ? after(now, TIME_TO_REPEAT) : undefined;
}

/** The new end of a waiting period that a restore or an outage has cut short, if one has. */
export const restartPeriod = (
  timing: Timing,
  until: Instant,
  period: Duration,
  context: Restored,
): Instant | undefined =>
  reopenAfterRestore(timing, until, context) ??
  (restartsAfterOutage(timing, until, context.now) ? after(context.now, period) : undefined);

/** Whether a vote has already been extended for this reason. Each reason extends it once. */
export const wasExtended = (extended: Extended | null | undefined, by: Extension): boolean =>
  extended === by || extended === 'Both';

/** Adds a reason to the record of why a vote was extended. */
export const addExtensionReason = (before: Extended | null | undefined, reason: Extension): Extended =>
  before && before !== reason ? 'Both' : reason;
