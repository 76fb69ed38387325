// For the service's own work at its start, which may have to wait for a view, the log or the clock.
import { setTimeout as sleep } from 'node:timers/promises';
import { Rejection } from '#kernel';

const RETRY_DELAY_MS = 1_000;

/** Retries after a 503, until the service stops. */
export async function retryWhileUnavailable<T>(attempt: () => Promise<T>, isStopped = () => false): Promise<T> {
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      const isPassing = error instanceof Rejection && error.status === 503 && error.name !== 'ShuttingDown';
      if (!isPassing || isStopped()) throw error;
      await sleep(RETRY_DELAY_MS, undefined, { ref: false });
    }
  }
}
