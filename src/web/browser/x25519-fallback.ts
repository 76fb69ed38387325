// Web Crypto has no X25519 before Safari 17 and Chrome 133.
import type * as Fallback from './x25519.island.ts';

async function hasX25519(): Promise<boolean> {
  // Any valid public key will do. This one is the curve's base point.
  const key = new Uint8Array(32).fill(9, 0, 1);
  return crypto.subtle.importKey('raw', key, 'X25519', true, []).then(Boolean, () => false);
}

/** Loads the script that stands in for X25519, or returns undefined if the browser needs none. */
export const loadX25519Fallback = async (): Promise<typeof Fallback | undefined> =>
  (await hasX25519()) ? undefined : import(new URL('x25519.island.js', import.meta.url).href);
