// Canonical JSON (RFC 8785), and hashes over it.
import { createHmac, createSecretKey, hash, type KeyObject } from 'node:crypto';
import canonicalize from 'canonicalize';

/** @throws TypeError for values that JSON cannot represent: NaN, infinities, functions and lone surrogates */
export function canonicalJson(value: unknown): string {
  const text = canonicalize(value);
  if (text === undefined) throw new TypeError('the value has no JSON form');
  return text;
}

/** SHA-256 over the canonical form, 64 hexadecimal digits. */
export const contentHash = (value: unknown): string => hash('sha256', canonicalJson(value), 'hex');

/** Node takes several times as long with a key that it gets as bytes. */
const keyObjects = new WeakMap<Uint8Array, KeyObject>();

/** HMAC-SHA-256 (RFC 2104) of a text. Never change a key's bytes afterwards. */
export function hmacOf(key: Uint8Array, text: string, encoding: 'base64url' | 'hex'): string {
  const secret = keyObjects.get(key) ?? createSecretKey(key);
  keyObjects.set(key, secret);
  return createHmac('sha256', secret).update(text).digest(encoding);
}

/**
 * HMAC-SHA-256 (RFC 2104) of a value's canonical JSON, as 43 base64url characters. Nobody can compute it without the
 * key.
 */
export function keyedHash(key: Uint8Array, value: unknown): string {
  return hmacOf(key, canonicalJson(value), 'base64url');
}
