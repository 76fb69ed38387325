// Works out when a decision can take effect, from the waits that were frozen with its vote.
import { after, msOfDuration, type Duration, type Instant } from '#kernel';
import type { EnactmentDelays } from './certificate.ts';

export const longerDuration = (a: Duration = {}, b: Duration = {}): Duration =>
  msOfDuration(b) > msOfDuration(a) ? b : a;

/** The earliest time at which a proposal certified at `certified` can be enacted. */
export function earliestEnactment(certified: Instant, delays: EnactmentDelays = {}): Instant {
  const { contest, close, timelock, veto, notBefore = certified } = delays;
  const waited = after(after(certified, longerDuration(contest, close)), longerDuration(timelock, veto?.window));
  return waited > notBefore ? waited : notBefore;
}

interface Waiting {
  readonly aftermath: EnactmentDelays | null;
  readonly contestableUntil: Instant | null;
  readonly timelockedUntil: Instant | null;
}

/** When a decision that has passed can take effect. Null if it has not begun to wait. */
export function findEarliestStart({ aftermath, contestableUntil, timelockedUntil }: Waiting): Instant | null {
  const { contest: _, close: __, ...afterDisputes } = aftermath ?? {};
  return timelockedUntil ?? (contestableUntil && earliestEnactment(contestableUntil, afterDisputes));
}
