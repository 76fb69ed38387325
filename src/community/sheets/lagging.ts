// Retries reads while a view is behind. A large upload makes views lag for a while, and that must not fail the upload.
import { Rejection } from '#kernel';

/** How often to try a read. Each attempt waits up to five seconds for the view. */
const TRIES = 12;

/**
 * Whether the error means that a view is temporarily behind. False if the view has failed, because it will never catch
 * up.
 */
const isLagging = (error: unknown): boolean =>
  error instanceof Rejection && error.name === 'ViewLagging' && error.details['state'] !== 'failed';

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

/** Resolves to undefined if the view is behind. */
export const unlessLagging = <T>(reading: Promise<T>): Promise<T | undefined> =>
  reading.catch((error: unknown) => {
    if (isLagging(error)) return undefined;
    throw error;
  });
