// Cryptography for sealed ballots, shared by voters' clients, trustees and the service. The API documentation describes
// the format.
import { Aes256Gcm, CipherSuite, DhkemX25519HkdfSha256, HkdfSha256 } from '@hpke/core';
import {
  createCipheriv,
  createDecipheriv,
  createPrivateKey,
  createPublicKey,
  diffieHellman,
  hash,
  hkdfSync,
} from 'node:crypto';
import { combine } from 'shamir-secret-sharing';
import { keyShareAt } from '#engine/kernel/key-shares';

/** The settings and keys with which one vote's ballots are sealed. */
export interface Sealing {
  /** The length of the longest possible choice. Every choice is padded to it. */
  readonly length: number;
  /** The number of trustees needed to open a ballot. */
  readonly threshold: number;
  readonly trustees: readonly Trustee[];
}

export interface Trustee {
  /** A person's id, or `service` if the service opens the ballots alone. */
  readonly trustee: string;
  /** X25519 public key, base64url. */
  readonly key: string;
}

/** Binds a sealed ballot to one voter and one vote, so that it cannot be reused. */
export interface BallotOwner {
  /** The vote's key, as returned by `GET /proposals/{proposal}/sealing`. */
  readonly vote: string;
  /** The voter's person id. */
  readonly voter: string;
}

/** An opened ballot's choice, with the content key that lets anyone verify it. */
export interface OpenedBallot {
  readonly contentKey: string;
  readonly choice: string;
}

const PREFIX = 'sealed.';
const DOMAIN_LABEL = 'biolithic sealed ballot 1';
const KEY_BYTES = 32;
const TAG_BYTES = 16;
const COMMITMENT_BYTES = 32;
const NONCE = Buffer.alloc(12);

const suite = new CipherSuite({ kem: new DhkemX25519HkdfSha256(), kdf: new HkdfSha256(), aead: new Aes256Gcm() });

const fromBase64Url = (text: string): Buffer<ArrayBuffer> => Buffer.from(text, 'base64url');
const toBase64Url = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64url');

/** The size of one trustee's share of the content key. A Shamir share has one extra byte for its index. */
const keyShareSize = ({ threshold }: Sealing): number => KEY_BYTES + (threshold === 1 ? 0 : 1);
const trusteePartSize = (sealing: Sealing): number => KEY_BYTES + keyShareSize(sealing) + TAG_BYTES;
const hpkeInfoFor = ({ vote, voter }: BallotOwner, place: number): Buffer<ArrayBuffer> =>
  Buffer.from(`${DOMAIN_LABEL} ${vote} ${voter} ${place}`);
const commitmentTo = (contentKey: Uint8Array): Buffer =>
  hash('sha256', Buffer.concat([Buffer.from(DOMAIN_LABEL), contentKey]), 'buffer');

/**
 * Whether a text has the length and encoding of this vote's sealed ballots. The content cannot be checked until the
 * polls close and the ballot is opened.
 */
export function isWellFormedSealedBallot(sealing: Sealing, text: string): boolean {
  const bytes = COMMITMENT_BYTES + sealing.length + TAG_BYTES + sealing.trustees.length * trusteePartSize(sealing);
  return (
    text.length === PREFIX.length + Math.ceil((bytes * 4) / 3) &&
    text.startsWith(PREFIX) &&
    toBase64Url(fromBase64Url(text.slice(PREFIX.length))) === text.slice(PREFIX.length)
  );
}

/** Derives bytes for one purpose from a ballot's content key. */
const deriveBytes = (contentKey: Uint8Array, purpose: string, bytes: number): Uint8Array<ArrayBuffer> =>
  new Uint8Array(hkdfSync('sha256', contentKey, '', `${DOMAIN_LABEL} ${purpose}`, bytes));

/**
 * Splits a key into shares at x = 1, 2, 3…, any `threshold` of which recover it (A. Shamir, 1979). The coefficients are
 * derived from the key, so anyone who has the key can check every trustee's share.
 */
export function splitIntoShares(contentKey: Uint8Array, { threshold, trustees }: Sealing): Uint8Array[] {
  if (threshold === 1) return trustees.map(() => contentKey);
  const coefficients = deriveBytes(contentKey, 'coefficients', (threshold - 1) * KEY_BYTES);
  return trustees.map((_, place) => keyShareAt(place + 1, contentKey, coefficients));
}

/**
 * Seals a choice, hiding both its content and its length. Sealing is deterministic for a given content key, so only
 * tests should pass a fixed key for a new ballot.
 * @throws RangeError if the choice is longer than this vote allows
 */
export async function sealBallot(
  sealing: Sealing,
  whose: BallotOwner,
  choice: string,
  contentKey = crypto.getRandomValues(new Uint8Array(KEY_BYTES)),
): Promise<string> {
  const { length, trustees } = sealing;
  if (choice.length > length) throw new RangeError(`no choice in this vote has more than ${length} characters`);
  const cipher = createCipheriv('aes-256-gcm', contentKey, NONCE).setAAD(Buffer.from(`${whose.vote} ${whose.voter}`));
  const ciphertext = Buffer.concat([cipher.update(choice.padEnd(length), 'utf8'), cipher.final(), cipher.getAuthTag()]);
  const shares = splitIntoShares(contentKey, sealing);
  const parts = await Promise.all(
    trustees.map(async ({ key }, place) => {
      const recipientPublicKey = await suite.kem.deserializePublicKey(fromBase64Url(key));
      // The seed for HPKE's ephemeral key. It is derived from the random content key and used only once, which is what
      // RFC 9180 requires.
      const ekm = deriveBytes(contentKey, `ephemeral ${place}`, KEY_BYTES);
      const { enc, ct } = await suite.seal(
        { recipientPublicKey, info: hpkeInfoFor(whose, place), ekm },
        Uint8Array.from(shares[place] ?? []),
      );
      return Buffer.concat([new Uint8Array(enc), new Uint8Array(ct)]);
    }),
  );
  return PREFIX + toBase64Url(Buffer.concat([commitmentTo(contentKey), ciphertext, ...parts]));
}

/** Decrypts a ballot with its content key. Returns undefined if the key, vote or voter is wrong. */
export function decryptSealedBallot(
  { length }: Sealing,
  { vote, voter }: BallotOwner,
  text: string,
  contentKey: string,
): string | undefined {
  const bytes = fromBase64Url(text.slice(PREFIX.length));
  const key = fromBase64Url(contentKey);
  const end = COMMITMENT_BYTES + length;
  const tagged = COMMITMENT_BYTES + length + TAG_BYTES;
  if (key.length !== KEY_BYTES || !commitmentTo(key).equals(bytes.subarray(0, COMMITMENT_BYTES))) return undefined;
  try {
    const decipher = createDecipheriv('aes-256-gcm', key, NONCE)
      .setAAD(Buffer.from(`${vote} ${voter}`))
      .setAuthTag(bytes.subarray(end, tagged));
    return (decipher.update(bytes.subarray(COMMITMENT_BYTES, end), undefined, 'utf8') + decipher.final('utf8')).replace(
      / +$/,
      '',
    );
  } catch {
    return undefined;
  }
}

/** Enough trustees' private keys to open a ballot, by trustee index. */
export type ReleasedKeys = ReadonlyMap<number, string>;

/**
 * Opens a ballot, or returns undefined if it is spoiled. A ballot is valid only if every trustee got the right share,
 * so a dishonest voter cannot make the result depend on which trustees open it.
 */
export async function openSealedBallot(
  sealing: Sealing,
  whose: BallotOwner,
  text: string,
  keys: ReleasedKeys,
): Promise<OpenedBallot | undefined> {
  const bytes = fromBase64Url(text.slice(PREFIX.length));
  const begin = COMMITMENT_BYTES + sealing.length + TAG_BYTES;
  const size = trusteePartSize(sealing);
  try {
    const shares = await Promise.all(
      [...keys].slice(0, sealing.threshold).map(async ([place, privateKey]) => {
        const part = bytes.subarray(begin + place * size, begin + (place + 1) * size);
        const recipientKey = await importRecipientKey(privateKey);
        return new Uint8Array(
          await suite.open(
            { recipientKey, enc: part.subarray(0, KEY_BYTES), info: hpkeInfoFor(whose, place) },
            part.subarray(KEY_BYTES),
          ),
        );
      }),
    );
    const contentKey = toBase64Url(sealing.threshold === 1 ? (shares[0] ?? new Uint8Array()) : await combine(shares));
    const choice = decryptSealedBallot(sealing, whose, text, contentKey);
    if (choice === undefined) return undefined;
    const isWhole =
      sealing.threshold === sealing.trustees.length ||
      (await sealBallot(sealing, whose, choice, Uint8Array.from(fromBase64Url(contentKey)))) === text;
    return isWhole ? { contentKey, choice } : undefined;
  } catch {
    return undefined;
  }
}

type Recipient = ReturnType<typeof suite.kem.deserializePrivateKey>;
const recipients = new Map<string, Recipient>();

/** Imports a private key and caches it, since the same few keys open every ballot of a vote. */
function importRecipientKey(privateKey: string): Recipient {
  const known = recipients.get(privateKey) ?? suite.kem.deserializePrivateKey(fromBase64Url(privateKey));
  recipients.set(privateKey, known);
  return known;
}

/** The PKCS #8 header that precedes the 32 bytes of an X25519 private key (RFC 8410). */
const PKCS8 = Buffer.from('302e020100300506032b656e04220420', 'hex');
const parsePrivateKey = (privateKey: string) =>
  createPrivateKey({ key: Buffer.concat([PKCS8, fromBase64Url(privateKey)]), format: 'der', type: 'pkcs8' });

/**
 * Derives the public key from a private key, both in base64url.
 * @throws Error if the input is not an X25519 private key
 */
export const publicKeyOf = (privateKey: string): string =>
  String(createPublicKey(parsePrivateKey(privateKey)).export({ format: 'jwk' }).x);

/** Generates a trustee's private key. Use it for one vote only, because it is released after the close. */
export const newPrivateKey = (): string => toBase64Url(crypto.getRandomValues(new Uint8Array(KEY_BYTES)));

/** The service's own private key for one vote. */
export const servicePrivateKey = (service: Uint8Array, vote: string): string =>
  toBase64Url(new Uint8Array(hkdfSync('sha256', service, '', `sealed ballots ${vote}`, KEY_BYTES)));

/**
 * Whether a public key is safe for sealing: canonically encoded, and not a low-order point (which gives an all-zero
 * shared secret).
 */
export function isUsableKey(key: string): boolean {
  const bytes = fromBase64Url(key);
  if (bytes.length !== KEY_BYTES || toBase64Url(bytes) !== key || (bytes.at(-1) ?? 0) > 0x7f) return false;
  try {
    const publicKey = createPublicKey({ key: { kty: 'OKP', crv: 'X25519', x: key }, format: 'jwk' });
    return diffieHellman({
      privateKey: parsePrivateKey(toBase64Url(new Uint8Array(KEY_BYTES).fill(1))),
      publicKey,
    }).some((byte) => byte !== 0);
  } catch {
    return false;
  }
}

/**
 * The trustee name used when the service holds the only key to a sealed vote. In that case nothing technical stops the
 * service from opening ballots early.
 */
export const SERVICE_TRUSTEE = 'service';

/** Whether people, rather than the service, hold the keys to the ballots. */
export const hasHumanTrustees = ({ trustees }: Pick<Sealing, 'trustees'>): boolean =>
  trustees.some(({ trustee }) => trustee !== SERVICE_TRUSTEE);
