// Waits for something that another thread, process or later tick will do.
import { setTimeout as sleep } from 'node:timers/promises';
import { PATIENCE } from './patience.ts';

/**
 * Waits until something holds.
 * @param what names the condition in the timeout error
 * @param patience the timeout in ms
 */
export async function until(
  holds: () => boolean | Promise<boolean>,
  what = 'what a test needs to go on',
  patience = PATIENCE,
): Promise<void> {
  const began = performance.now();
  while (!(await holds())) {
    const waited = performance.now() - began;
    if (waited > patience) throw new Error(`waited in vain: ${what}`);
    // Looking costs CPU time, so a long wait looks less often.
    await sleep(Math.max(5, waited / 50));
  }
}
