// HMAC signatures for cookies and links. Only somebody who has the key can create them.
import { createHmac, timingSafeEqual } from 'node:crypto';

/** The name of the service-wide key that signs cookies and links. */
export const SIGN_IN_KEY = 'sign-in';

export const computeSignedCode = (key: Uint8Array, ...parts: readonly string[]): string =>
  createHmac('sha256', key).update(parts.join(' ')).digest('base64url');

/** Compares two secrets in constant time. */
export function isSameCode(given: string, right: string): boolean {
  const a = Buffer.from(given);
  const b = Buffer.from(right);
  return a.length === b.length && timingSafeEqual(a, b);
}
