// Rules for extending a vote, and for restarting its deadlines after an outage.
import { after, instantOf, msOf, type Instant } from '#kernel';
import type { Extended, Extension, FrozenTerms } from './certificate.ts';

interface Timing {
  readonly frozen?: FrozenTerms;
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

/** Whether a vote has already been extended for this reason. Each reason extends it once. */
export const wasExtended = (extended: Extended | null | undefined, by: Extension): boolean =>
  extended === by || extended === 'Both';

/** Adds a reason to the record of why a vote was extended. */
export const addExtensionReason = (before: Extended | null | undefined, reason: Extension): Extended =>
  before && before !== reason ? 'Both' : reason;
