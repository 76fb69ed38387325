// Runs long reads in steps, so that other requests are served in between.
import { setImmediate as turn } from 'node:timers/promises';

/** Returns a function that lets the event loop turn. Each turn resumes only one of its callers. */
export function createTurns(): () => Promise<void> {
  let last: Promise<void> = Promise.resolve();
  return () => (last = last.then(() => turn()));
}

/** A pause between two steps. A short request waits for one step at a time, however many long ones are under way. */
export const nextStep = createTurns();

/** A pause can last for a step of every other caller, so it is not taken sooner than this. */
const STEP_MS = 10;

/** Runs a generator to its end. Wherever it yields, and has run long enough, other requests are let through. */
export async function runInSteps<R>(work: Generator<unknown, R>, pause = nextStep): Promise<R> {
  for (let began = performance.now(); ;) {
    const { done, value } = work.next();
    if (done) return value;
    if (performance.now() - began < STEP_MS) continue;
    await pause();
    began = performance.now();
  }
}
