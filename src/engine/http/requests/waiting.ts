// Waits, with a timeout, for the log to reach a position.
import { setTimeout as sleep } from 'node:timers/promises';
import { runtimeRejections } from '#runtime';
import type { LogReader } from '../ports.ts';

/** How long a read waits for a position that is not there yet, ms. */
const TIMEOUT_MS = 2_000;
const STEP = 10;

/** @throws Rejection PositionBeyondHead (422) if the log does not reach the position in time */
export async function waitForLogPosition(log: Pick<LogReader, 'head'>, position: number): Promise<void> {
  for (let waited = 0; log.head().position < position; waited += STEP) {
    if (waited >= TIMEOUT_MS) throw runtimeRejections.PositionBeyondHead({ position, head: log.head().position });
    await sleep(STEP);
  }
}
