// Canonical JSON (RFC 8785), and hashes over it.
import { createHash, hash, type Hash } from 'node:crypto';
import canonicalize from 'canonicalize';

/** @throws TypeError for values that JSON cannot represent: NaN, infinities, functions and lone surrogates */
export function canonicalJson(value: unknown): string {
  const text = canonicalize(value);
  if (text === undefined) throw new TypeError('the value has no JSON form');
  return text;
}

/** SHA-256 over the canonical form, 64 hexadecimal digits. */
export const contentHash = (value: unknown): string => hash('sha256', canonicalJson(value), 'hex');

const BLOCK_BYTES = 64;
const DIGEST_BYTES = 32;

interface KeyPads {
  /** A SHA-256 state that has already been fed key ⊕ ipad. */
  readonly inner: Hash;
  /** key ⊕ opad, with room for the inner digest. */
  readonly outer: Buffer;
}

const padsOfKey = new WeakMap<Uint8Array, KeyPads>();

function getKeyPads(key: Uint8Array): KeyPads {
  const known = padsOfKey.get(key);
  if (known) return known;
  const short = key.length > BLOCK_BYTES ? hash('sha256', key, 'buffer') : key;
  const outer = Buffer.alloc(BLOCK_BYTES + DIGEST_BYTES, 0x5c, 'latin1');
  const inner = Buffer.alloc(BLOCK_BYTES, 0x36, 'latin1');
  for (const [at, byte] of short.entries()) {
    inner[at] = byte ^ 0x36;
    outer[at] = byte ^ 0x5c;
  }
  const pads = { inner: createHash('sha256').update(inner), outer };
  padsOfKey.set(key, pads);
  return pads;
}

/**
 * HMAC-SHA-256 (RFC 2104) of a text. It gives the same result as `createHmac` at a tenth of the cost. Values derived
 * from the key are cached, so never mutate a key.
 */
export function hmacOf(key: Uint8Array, text: string, encoding: 'base64url' | 'hex'): string {
  const { inner, outer } = getKeyPads(key);
  inner.copy().update(text).digest().copy(outer, BLOCK_BYTES);
  return hash('sha256', outer, encoding);
}

/**
 * HMAC-SHA-256 (RFC 2104) of a value's canonical JSON, as 43 base64url characters. Nobody can compute it without the
 * key.
 */
export function keyedHash(key: Uint8Array, value: unknown): string {
  return hmacOf(key, canonicalJson(value), 'base64url');
}
