// A large file makes views fall behind for a while. That is no reason to fail the request that brought it.
import { Rejection } from '#kernel';

/** Each try waits five seconds. */
const TRIES = 12;

/** A view that has failed is not merely behind. */
export const isLagging = (error: unknown): boolean =>
  error instanceof Rejection && error.name === 'ViewLagging' && error.details['state'] !== 'failed';

/** Repeats a read for up to a minute while its view is behind. */
export async function patiently<T>(read: () => Promise<T>): Promise<T> {
  for (let tries = 1; ; tries += 1) {
    try {
      return await read();
    } catch (error) {
      if (!isLagging(error) || tries === TRIES) throw error;
    }
  }
}

/** Undefined if a view is behind. */
export const unlessLagging = <T>(reading: Promise<T>): Promise<T | undefined> =>
  reading.catch((error: unknown) => {
    if (isLagging(error)) return undefined;
    throw error;
  });
