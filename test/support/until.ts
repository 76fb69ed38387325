// Waits for something that another thread, process or later tick will do.
import { setTimeout as sleep } from 'node:timers/promises';

/** How long a test waits, in ms. It is long because the machine may be busy. */
export const PATIENCE = 60_000;

/**
 * Waits until something holds.
 * @param what names the condition in the timeout error
 * @param patience the timeout in ms
 */
export async function until(
  holds: () => boolean,
  what = 'what a test needs to go on',
  patience = PATIENCE,
): Promise<void> {
  for (const end = performance.now() + patience; !holds();) {
    if (performance.now() > end) throw new Error(`waited in vain: ${what}`);
    await sleep(5);
  }
}
