// Signed notes (c2sp.org/signed-note) using Ed25519, and the text format of their public keys.
import { createPrivateKey, createPublicKey, sign, verify } from 'node:crypto';
import { sha256 } from '#kernel';
import { encodeBase64, decodeBase64 } from './encoding.ts';
import { NotProven } from './not-proven.ts';

/** The public half of a community's key. */
export interface VerifierKey {
  /** The key's name, in the form `biolithic/<community id>`. */
  readonly name: string;
  /** The raw Ed25519 public key, 32 bytes long. */
  readonly publicKey: Buffer;
}

export interface Signer extends VerifierKey {
  sign(message: Uint8Array): Buffer;
}

const ED25519 = Buffer.of(1);
const ID_BYTES = 4;
const PKCS8_PREFIX = Buffer.from('302e020100300506032b657004220420', 'hex');
const SPKI_PREFIX = Buffer.from('302a300506032b6570032100', 'hex');
/**
 * The size limit for a signed note. The specification asks verifiers to accept 16 signatures of 5 kB each, and this
 * leaves room for them.
 */
const MAX_NOTE_LENGTH = 128 * 1024;

const keyIdOf = ({ name, publicKey }: VerifierKey): Buffer =>
  sha256(Buffer.from(`${name}\n`), ED25519, publicKey).subarray(0, ID_BYTES);

/** @param seed the 32 bytes of an Ed25519 private key */
export function createSigner(name: string, seed: Uint8Array): Signer {
  const key = createPrivateKey({ key: Buffer.concat([PKCS8_PREFIX, seed]), format: 'der', type: 'pkcs8' });
  const publicKey = createPublicKey(key).export({ format: 'der', type: 'spki' }).subarray(SPKI_PREFIX.length);
  return { name, publicKey, sign: (message) => sign(null, message, key) };
}

export function isSignedBy(publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean {
  const key = createPublicKey({ key: Buffer.concat([SPKI_PREFIX, publicKey]), format: 'der', type: 'spki' });
  return verify(null, message, key, signature);
}

/** Formats a key as `name+id+key`, which other signed-note tools can read. */
export const formatPublicKey = (key: VerifierKey): string =>
  `${key.name}+${keyIdOf(key).toString('hex')}+${encodeBase64(Buffer.concat([ED25519, key.publicKey]))}`;

/**
 * Parses a public key. White space is ignored, since keys are copied from paper, and the embedded id catches typos.
 * @throws NotProven
 */
export function parsePublicKey(typed: string): VerifierKey {
  const text = typed.replaceAll(/\s/g, '');
  const [, name, encoded] = /^([^+]+)\+[0-9a-f]{8}\+(.{44})$/.exec(text) ?? [];
  const publicKey = decodeBase64(encoded)?.subarray(ED25519.length);
  if (name === undefined || publicKey?.length !== 32)
    throw new NotProven('no-key', 'that is not a public key: it should look like biolithic/ID+1a2b3c4d+AbC…');
  if (formatPublicKey({ name, publicKey }) !== text)
    throw new NotProven('no-key', 'the public key has a typing mistake');
  return { name, publicKey };
}

/** @param text whole lines, each ending in a newline */
export function signNote(text: string, signer: Signer): string {
  const signature = Buffer.concat([keyIdOf(signer), signer.sign(Buffer.from(text))]);
  return `${text}\n— ${signer.name} ${encodeBase64(signature)}\n`;
}

/**
 * Verifies that `key` signed the note, and returns its text including the final newline. Signatures by other keys are
 * ignored.
 * @throws NotProven
 */
export function verifyNote(note: string, key: VerifierKey): string {
  const blank = note.lastIndexOf('\n\n');
  if (note.length > MAX_NOTE_LENGTH || blank < 0 || !note.endsWith('\n') || !isPlainText(note))
    throw new NotProven('malformed', 'it is not a signed note');
  const text = note.slice(0, blank + 1);
  const id = keyIdOf(key);
  const signatures = note
    .slice(blank + 2, -1)
    .split('\n')
    .map(parseSignatureLine)
    .filter(({ name, bytes }) => name === key.name && id.equals(bytes.subarray(0, ID_BYTES)));
  if (signatures.length === 0) throw new NotProven('other-key', 'it was not signed with this key');
  if (!signatures.every(({ bytes }) => isSignedBy(key.publicKey, Buffer.from(text), bytes.subarray(ID_BYTES))))
    throw new NotProven('bad-signature', 'it was changed after it was signed');
  return text;
}

/** Allows no ASCII control characters except newline. */
const isPlainText = (note: string): boolean => note.isWellFormed() && !/[^\n -\u{10ffff}]/u.test(note);

function parseSignatureLine(line: string): { name: string; bytes: Buffer } {
  const [, name, encoded] = /^— ([^\s+]+) (\S+)$/.exec(line) ?? [];
  const bytes = decodeBase64(encoded);
  if (name === undefined || !bytes || bytes.length <= ID_BYTES)
    throw new NotProven('malformed', 'a signature line is damaged');
  return { name, bytes };
}
