// Waits for something that another thread, process or later tick will do.
import { setTimeout as sleep } from 'node:timers/promises';

/**
 * Waits until something holds.
 * @param what names the condition in the timeout error
 * @param patience the timeout in ms, which is long because the machine may be busy
 */
export async function until(
  holds: () => boolean,
  what = 'what a test needs to go on',
  patience = 60_000,
): Promise<void> {
  for (const end = performance.now() + patience; !holds();) {
    if (performance.now() > end) throw new Error(`waited in vain: ${what}`);
    await sleep(5);
  }
}
