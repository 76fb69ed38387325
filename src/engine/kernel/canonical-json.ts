// Canonical JSON (RFC 8785), and hashes over it.
import { createHmac, hash } from 'node:crypto';
import canonicalize from 'canonicalize';

/** @throws TypeError for values that JSON cannot represent: NaN, infinities, functions and lone surrogates */
export function canonicalJson(value: unknown): string {
  const text = canonicalize(value);
  if (text === undefined) throw new TypeError('the value has no JSON form');
  return text;
}

/** SHA-256 over the canonical form, 64 hexadecimal digits. */
export const contentHash = (value: unknown): string => hash('sha256', canonicalJson(value), 'hex');

/** HMAC-SHA-256 (RFC 2104) of a text. */
export const hmacOf = (key: Uint8Array, text: string, encoding: 'base64url' | 'hex'): string =>
  createHmac('sha256', key).update(text).digest(encoding);

/**
 * HMAC-SHA-256 (RFC 2104) of a value's canonical JSON, as 43 base64url characters. Nobody can compute it without the
 * key.
 */
export function keyedHash(key: Uint8Array, value: unknown): string {
  return hmacOf(key, canonicalJson(value), 'base64url');
}
