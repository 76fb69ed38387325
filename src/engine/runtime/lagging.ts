// Tells a view that is behind from one that has failed.
import { Rejection } from '#kernel';

/**
 * Whether the error means that a view is temporarily behind. False if the view has failed, because it will never catch
 * up.
 */
export const isLagging = (error: unknown): boolean =>
  error instanceof Rejection && error.name === 'ViewLagging' && error.details['state'] !== 'failed';

/** Resolves to undefined if the view is behind. */
export const unlessLagging = <T>(reading: Promise<T>): Promise<T | undefined> =>
  reading.catch((error: unknown) => {
    if (isLagging(error)) return undefined;
    throw error;
  });
