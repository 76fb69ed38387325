// Retries reads while a view is behind. A large upload makes views lag for a while, and that must not fail the upload.
import { isLagging } from '#runtime';

/** How often to try a read. Each attempt waits up to five seconds, unless the view is being rebuilt. */
const TRIES = 12;

/** Repeats a read for up to a minute while its view is behind. */
export async function retryWhileLagging<T>(read: () => Promise<T>): Promise<T> {
  for (let tries = 1; ; tries += 1) {
    try {
      return await read();
    } catch (error) {
      if (!isLagging(error) || tries === TRIES) throw error;
    }
  }
}
