// Encrypts a ballot in the browser, in the format of the API documentation. The key is discarded at once, so not even
// the voter can prove how they voted.
import { Aes256Gcm, CipherSuite, DhkemX25519HkdfSha256, HkdfSha256 } from '@hpke/core';
import { keyShareAt } from '#engine/kernel/key-shares';
import { loadX25519Fallback } from './x25519-fallback.ts';

export interface Sealing {
  readonly length: number;
  readonly threshold: number;
  readonly trustees: readonly { readonly key: string }[];
}

export interface BallotContext {
  readonly vote: string;
  readonly voter: string;
}

type Bytes = Uint8Array<ArrayBuffer>;

const FORMAT_LABEL = 'biolithic sealed ballot 1';
const KEY_BYTES = 32;

async function createSuite(): Promise<CipherSuite> {
  const kem = (await loadX25519Fallback())?.kem ?? new DhkemX25519HkdfSha256();
  return new CipherSuite({ kem, kdf: new HkdfSha256(), aead: new Aes256Gcm() });
}

const encodeUtf8 = (text: string): Bytes => new TextEncoder().encode(text);
export const fromBase64Url = (text: string): Bytes =>
  Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (sign) => sign.charCodeAt(0));
export const toBase64Url = (bytes: Bytes): string =>
  btoa(String.fromCharCode(...bytes))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');

function concatBytes(...parts: readonly Bytes[]): Bytes {
  const all = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

async function deriveBytes(contentKey: Bytes, purpose: string, bytes: number): Promise<Bytes> {
  const key = await crypto.subtle.importKey('raw', contentKey, 'HKDF', false, ['deriveBits']);
  return new Uint8Array(
    await crypto.subtle.deriveBits(
      { name: 'HKDF', hash: 'SHA-256', salt: new Uint8Array(), info: encodeUtf8(`${FORMAT_LABEL} ${purpose}`) },
      key,
      bytes * 8,
    ),
  );
}

/** Splits the key with Shamir's secret sharing, one share for each trustee. */
async function splitKey(contentKey: Bytes, { threshold, trustees }: Sealing): Promise<Bytes[]> {
  if (threshold === 1) return trustees.map(() => contentKey);
  const coefficients = await deriveBytes(contentKey, 'coefficients', (threshold - 1) * KEY_BYTES);
  return trustees.map((_, place) => keyShareAt(place + 1, contentKey, coefficients));
}

/**
 * Seals a ballot with the given content key. The result is deterministic, because all its randomness is derived from
 * that key.
 */
export async function sealWithContentKey(
  contentKey: Bytes,
  sealing: Sealing,
  { vote, voter }: BallotContext,
  choice: string,
): Promise<string> {
  const key = await crypto.subtle.importKey('raw', contentKey, 'AES-GCM', false, ['encrypt']);
  const ciphertext = await crypto.subtle.encrypt(
    { name: 'AES-GCM', iv: new Uint8Array(12), additionalData: encodeUtf8(`${vote} ${voter}`) },
    key,
    encodeUtf8(choice.padEnd(sealing.length)),
  );
  const suite = await createSuite();
  const shares = await splitKey(contentKey, sealing);
  const parts = await Promise.all(
    sealing.trustees.map(async (trustee, place) => {
      const recipientPublicKey = await suite.kem.deserializePublicKey(fromBase64Url(trustee.key));
      const ekm = await deriveBytes(contentKey, `ephemeral ${place}`, KEY_BYTES);
      const { enc, ct } = await suite.seal(
        { recipientPublicKey, info: encodeUtf8(`${FORMAT_LABEL} ${vote} ${voter} ${place}`), ekm },
        shares[place] as Bytes,
      );
      return concatBytes(new Uint8Array(enc), new Uint8Array(ct));
    }),
  );
  const commitment = new Uint8Array(
    await crypto.subtle.digest('SHA-256', concatBytes(encodeUtf8(FORMAT_LABEL), contentKey)),
  );
  return `sealed.${toBase64Url(concatBytes(commitment, new Uint8Array(ciphertext), ...parts))}`;
}

const ATTEMPTS = 8;

/**
 * Seals a ballot with a random content key. WebKit's crypto fails now and then, so this retries, with a new key each
 * time in case the key caused the failure.
 */
export async function seal(sealing: Sealing, whose: BallotContext, choice: string): Promise<string> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await sealWithContentKey(crypto.getRandomValues(new Uint8Array(KEY_BYTES)), sealing, whose, choice);
    } catch (error) {
      if (attempt === ATTEMPTS) throw error;
    }
  }
}
