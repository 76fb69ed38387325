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
    // The example's clock keeps running, so an obligation may have just fallen due. It is stuck only if it is still due
    // after one try.
    if (due === tried) break;
    if (msOf(due) > clock.now()) clock.advanceTo(due);
    else tried = due;
    await runner.clockMoved();
  }
  clock.advanceTo(end);
  await runner.clockMoved();
}
