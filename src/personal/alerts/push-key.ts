// Checks the key that a browser subscribes with.
import { ECDH } from 'node:crypto';

export function isPushKey(text: string): boolean {
  if (!/^B[\w-]{86}=?$/.test(text)) return false;
  try {
    ECDH.convertKey(Buffer.from(text, 'base64url'), 'prime256v1');
    return true;
  } catch {
    // It is not a point on the curve.
    return false;
  }
}
