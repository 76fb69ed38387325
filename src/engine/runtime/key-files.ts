// Files that hold one 256-bit key each. A file is created atomically and only once, even if several processes race.
import { createHash, randomBytes } from 'node:crypto';
import {
  closeSync,
  constants,
  existsSync,
  fsyncSync,
  linkSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  unlinkSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { errorCodeOf } from '#kernel';
import { syncToDisk } from '#event-log';

const HEADER = 'biolithic key 1';
const DESTROYED = `${HEADER}\ndestroyed\n`;
const KEY_BYTES = 32;

/**
 * The file holds neither a valid key nor the marker of a destroyed one. The service never replaces such a file, because
 * the texts encrypted with its key would then be lost for good.
 */
export class KeyFileDamaged extends Error {
  readonly file: string;

  constructor(file: string, reason: string) {
    super(`${file}: ${reason}; restore it from a backup of the secrets`);
    this.name = 'KeyFileDamaged';
    this.file = file;
  }
}

/** Without hard links, two replicas could each create a person's key, and one key would overwrite the other. */
export class NoHardLinks extends Error {
  constructor(directory: string, options: ErrorOptions) {
    super(
      `keys cannot be created in ${directory}, because its disk has no hard links, as with FAT and exFAT; put --data or --secrets on another disk`,
      options,
    );
    this.name = 'NoHardLinks';
  }
}

/** What `link` answers on such a disk, depending on the system. */
const NO_LINKS = new Set<string | undefined>(['EPERM', 'ENOTSUP', 'ENOSYS']);

const checksum = (key: string): string => createHash('sha256').update(`${HEADER}\n${key}`).digest('hex').slice(0, 16);

function formatKeyFile(key: Uint8Array): string {
  const encoded = Buffer.from(key).toString('base64url');
  return `${HEADER}\n${encoded}\n${checksum(encoded)}\n`;
}

/** Returns the key, 'destroyed' for a tombstone, or undefined if the file is missing. @throws KeyFileDamaged */
export function readKeyFile(file: string): Uint8Array | 'destroyed' | undefined {
  let text: string;
  try {
    text = readFileSync(file, 'latin1');
  } catch (error) {
    if (errorCodeOf(error) === 'ENOENT') return undefined;
    throw error;
  }
  if (text === DESTROYED) return 'destroyed';
  const [header, encoded = '', sum, rest] = text.split('\n');
  if (header !== HEADER) throw new KeyFileDamaged(file, 'this is no key file of this program');
  const key = Buffer.from(encoded, 'base64url');
  if (rest !== '' || sum !== checksum(encoded) || key.length !== KEY_BYTES)
    throw new KeyFileDamaged(file, 'the key file is damaged');
  return key;
}

/** Writes a file atomically and durably. The name must not be in use. */
export function writeFileAtomically(file: string, content: Uint8Array): void {
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  renameSync(writeDraft(file, content), file);
  syncToDisk(dirname(file));
}

/** Creates a random key and stores it durably. If another process got there first, returns that process's key. */
export function makeKeyFile(file: string): Uint8Array | 'destroyed' {
  const key = randomBytes(KEY_BYTES);
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  const draft = writeDraft(file, formatKeyFile(key));
  try {
    // Unlike rename, link fails if the name is taken. The file still appears with all its content at once.
    linkSync(draft, file);
    syncToDisk(dirname(file));
    return key;
  } catch (error) {
    if (NO_LINKS.has(errorCodeOf(error))) throw new NoHardLinks(dirname(file), { cause: error });
    if (errorCodeOf(error) !== 'EEXIST') throw error;
    const theirs = readKeyFile(file);
    if (theirs === undefined) throw new KeyFileDamaged(file, 'the key file vanished while it was read');
    return theirs;
  } finally {
    unlinkSync(draft);
  }
}

export const isTombstone = (file: string): boolean => existsSync(file) && readFileSync(file, 'latin1') === DESTROYED;

/** Replaces the key file with a tombstone, then overwrites the old key's bytes on disk. */
export function destroyKeyFile(file: string): void {
  if (isTombstone(file)) return;
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  const draft = writeDraft(file, DESTROYED);
  let old: number | undefined;
  try {
    old = openSync(file, constants.O_RDWR);
  } catch (error) {
    if (errorCodeOf(error) !== 'ENOENT') throw error;
  }
  renameSync(draft, file);
  syncToDisk(dirname(file));
  if (old === undefined) return;
  try {
    writeSync(old, Buffer.alloc(formatKeyFile(new Uint8Array(KEY_BYTES)).length), 0, null, 0);
    fsyncSync(old);
  } finally {
    closeSync(old);
  }
}

/**
 * The prefix of temporary files. If a crash leaves one behind, it is safe to delete, because its key was never used.
 */
export const DRAFT = '.draft-';

function writeDraft(file: string, content: string | Uint8Array): string {
  const draft = join(dirname(file), DRAFT + randomBytes(8).toString('hex'));
  const descriptor = openSync(draft, 'wx', 0o600);
  try {
    writeFileSync(descriptor, content);
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
  return draft;
}
