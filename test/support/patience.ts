// How long tests wait, and how long the product waits in tests. The runner sets this for every suite, `CHILD_ENV` for
// spawned processes, and `inBrowser` for pages.
import { PATIENCE_VARIABLE } from '#engine/kernel/patience';

/** In ms. It is long because the machine may be busy. */
export const PATIENCE = 60_000;

export const LONG_WAITS = { [PATIENCE_VARIABLE]: String(PATIENCE) };

/** For tests of the waits themselves: in this process, the product waits only as long as it does for its users. */
export async function withShortWaits<T>(act: () => Promise<T>): Promise<T> {
  delete process.env[PATIENCE_VARIABLE];
  try {
    return await act();
  } finally {
    Object.assign(process.env, LONG_WAITS);
  }
}
