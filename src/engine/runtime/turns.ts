// Runs long reads in steps, so that other requests are served in between.
import { setImmediate as turn } from 'node:timers/promises';

/** Runs a generator to its end, yielding to the event loop after each step. */
export async function runInSteps<R>(work: Generator<unknown, R>): Promise<R> {
  for (;;) {
    const { done, value } = work.next();
    if (done) return value;
    await turn();
  }
}
