// How long a page waits before it asks the service again.

const LONGEST_PAUSE_MS = 30_000;

/**
 * The pause grows after a slow answer, and doubles with each failure in a row. Up to half of it is left out at random,
 * so that a hall's phones do not all ask at the same moment.
 */
export function backOff(usualMs: number, { tookMs = 0, failures = 0 } = {}): number {
  return Math.min(LONGEST_PAUSE_MS, Math.max(usualMs * 2 ** failures, tookMs)) * (1 - Math.random() / 2);
}

/** Returns a function that runs `ask`, and then waits until the next request is due. `ask` says if it got an answer. */
export function createPacer(usualMs: number): (ask: () => Promise<boolean>) => Promise<void> {
  let failures = 0;
  return async (ask) => {
    const began = Date.now();
    failures = (await ask()) ? 0 : failures + 1;
    const pause = backOff(usualMs, { tookMs: Date.now() - began, failures });
    await new Promise((resolve) => setTimeout(resolve, pause));
  };
}

/** Asks again and again, for as long as the page is open. */
export async function keepAsking(usualMs: number, ask: () => Promise<boolean>): Promise<never> {
  const pace = createPacer(usualMs);
  await new Promise((resolve) => setTimeout(resolve, backOff(usualMs)));
  for (;;) await pace(ask);
}
