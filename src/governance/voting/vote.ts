// When the deadlines of a vote are extended or start again.
import { after, instantOf, msOf, type Instant } from '#kernel';
import type { Extended, Extension, Frozen } from './certificate.ts';

interface Timing {
  readonly frozen?: Frozen;
  readonly again?: boolean;
}

/** The time in which a swing is late, before another close than the one that it was fixed for. */
export function swingBefore(closesAt: Instant, { lateSwing }: Pick<Frozen, 'lateSwing'>): Pick<Frozen, 'lateSwing'> {
  if (!lateSwing) return {};
  const window = (msOf(lateSwing.until) - msOf(lateSwing.from)) / 2;
  return { lateSwing: { from: instantOf(msOf(closesAt) - window), until: instantOf(msOf(closesAt) + window) } };
}

/** What the opening of a vote says where an outage would extend it. */
export const watchedAs = ({ frozen }: Timing): { readonly watched?: true } => (frozen?.outage ? { watched: true } : {});

/**
 * Whether people have a time that is over once more, in full: the service comes back to it later than the vote bears, so that nobody can tell how much of it
 * they could use. No time comes a third time.
 */
export const comesAnew = ({ frozen, again = false }: Timing, until: Instant, now: Instant): boolean =>
  !again && frozen?.outage !== undefined && now > after(until, frozen.outage);

/** Whether a vote was extended for this already: each extends it once. */
export const wasExtended = (extended: Extended | null | undefined, by: Extension): boolean =>
  extended === by || extended === 'Both';

/** Why a vote was extended, with one more reason. */
export const extendedBy = (before: Extended | null | undefined, reason: Extension): Extended =>
  before && before !== reason ? 'Both' : reason;
