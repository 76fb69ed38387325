// Runs long reads in steps, so that other requests are served in between.
import { setImmediate as turn } from 'node:timers/promises';

let lastStep: Promise<void> = Promise.resolve();

/**
 * Lets the event loop turn. Each turn resumes only one caller, so a short request waits for one step at a time, however
 * many long ones are under way.
 */
export const nextStep = (): Promise<void> => (lastStep = lastStep.then(() => turn()));

/** Runs a generator to its end, yielding to the event loop after each step. */
export async function runInSteps<R>(work: Generator<unknown, R>, pause = nextStep): Promise<R> {
  for (;;) {
    const { done, value } = work.next();
    if (done) return value;
    await pause();
  }
}
