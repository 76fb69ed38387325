// Advances a simulated clock from deadline to deadline, so that stories and tests meet each one on time.
import { instantOf, msOf, type Instant, type SimulatedClock } from '#kernel';
import type { ObligationsRunner } from './obligations.ts';

/**
 * Moves the clock forward to `to`, stopping at each obligation's due time to run it.
 * @throws RangeError if `to` is in the past
 */
export async function passTime(
  clock: SimulatedClock,
  runner: Pick<ObligationsRunner, 'clockMoved' | 'nextDue'>,
  to: Instant,
): Promise<void> {
  const end = msOf(to);
  if (end < clock.now()) throw new RangeError(`${to} is in the past: it is ${instantOf(clock.now())}`);
  await runner.clockMoved();
  let tried: Instant | undefined;
  for (let due = runner.nextDue(); due !== undefined && msOf(due) <= end; due = runner.nextDue()) {
    // Stop if this obligation is still due after we tried to run it: it is stuck. We always try once, because the
    // example town's clock keeps running, so it may have only just fallen due.
    if (due === tried) break;
    if (msOf(due) > clock.now()) clock.advanceTo(due);
    else tried = due;
    await runner.clockMoved();
  }
  clock.advanceTo(end);
  await runner.clockMoved();
}
