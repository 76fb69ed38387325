// Codes that only the holder of a key can make, for cookies and links.
import { createHmac, timingSafeEqual } from 'node:crypto';

/** The name of the service-wide key that signs cookies and links. */
export const SIGN_IN_KEY = 'sign-in';

export const signedCode = (key: Uint8Array, ...parts: readonly string[]): string =>
  createHmac('sha256', key).update(parts.join(' ')).digest('base64url');

export const isSameCode = (given: string, right: string): boolean =>
  given.length === right.length && timingSafeEqual(Buffer.from(given), Buffer.from(right));
