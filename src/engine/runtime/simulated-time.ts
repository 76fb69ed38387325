// Time in stories and tests: a simulated clock that moves from deadline to deadline, so that each is met on its day.
import { instantOf, msOf, type Instant, type SimulatedClock } from '#kernel';
import type { ObligationsRunner } from './obligations.ts';

/**
 * Moves the clock to an instant. Whatever becomes due on the way is carried out with the clock at its due time.
 * @throws RangeError when the instant lies in the past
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
    // The example's clock runs, so something may have fallen due just now. Only what stays due after a try is stuck.
    if (due === tried) break;
    if (msOf(due) > clock.now()) clock.advanceTo(due);
    else tried = due;
    await runner.clockMoved();
  }
  clock.advanceTo(end);
  await runner.clockMoved();
}
