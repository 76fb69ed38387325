// A key pack holds many people's keys in one file, so importing a whole register needs only one sync. Each key can be
// destroyed separately.
import { hash, randomBytes } from 'node:crypto';
import {
  closeSync,
  constants,
  existsSync,
  fsyncSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import { errorCodeOf } from '#kernel';
import { writeFileAtomically } from './key-files.ts';

const HEADER = Buffer.from('biolithic pack 1');
const KEY_BYTES = 32;
const WHOSE_BYTES = 16;
const RECORD_BYTES = WHOSE_BYTES + KEY_BYTES;
const DESTROYED = Buffer.alloc(KEY_BYTES);
const NAME = /^[0-9a-f]{32}$/;
const ENDING = '.pack';

/** A record identifies its person by this hash, not by their id. */
const hashPersonId = (person: string): Buffer => hash('sha256', person, 'buffer').subarray(0, WHOSE_BYTES);

export interface KeyPack {
  /** The pack's file name without its extension: 32 random hexadecimal digits. */
  readonly name: string;
  /** One key for each person, in the order in which the people were given. */
  readonly keys: readonly Uint8Array[];
}

/** Creates a random key for each person, and stores the pack durably. */
export function makeKeyPack(directory: string, persons: readonly string[]): KeyPack {
  const name = randomBytes(16).toString('hex');
  const keys = persons.map(() => randomBytes(KEY_BYTES));
  writeFileAtomically(
    join(directory, name + ENDING),
    Buffer.concat([HEADER, ...persons.flatMap((person, at) => [hashPersonId(person), keys[at] as Buffer])]),
  );
  return { name, keys };
}

const isOtherThanMissingFile = (error: unknown): boolean => errorCodeOf(error) !== 'ENOENT';

/**
 * Returns the key at an index of a pack, or 'destroyed'. Returns undefined if the pack is missing or the key is someone
 * else's.
 */
export function readKeyFromPack(
  directory: string,
  { name, at, person }: { readonly name: string; readonly at: number; readonly person: string },
): Uint8Array | 'destroyed' | undefined {
  if (!NAME.test(name)) return undefined;
  const record = Buffer.alloc(RECORD_BYTES);
  let descriptor: number;
  try {
    descriptor = openSync(join(directory, name + ENDING), constants.O_RDONLY);
  } catch (error) {
    if (isOtherThanMissingFile(error)) throw error;
    return undefined;
  }
  try {
    const read = readSync(descriptor, record, 0, RECORD_BYTES, HEADER.length + at * RECORD_BYTES);
    if (read < RECORD_BYTES || !record.subarray(0, WHOSE_BYTES).equals(hashPersonId(person))) return undefined;
  } finally {
    closeSync(descriptor);
  }
  const key = record.subarray(WHOSE_BYTES);
  return key.equals(DESTROYED) ? 'destroyed' : key;
}

/** Overwrites a person's keys in every pack. */
export function destroyKeysInPacks(directory: string, person: string): void {
  if (!existsSync(directory)) return;
  const whose = hashPersonId(person);
  for (const name of readdirSync(directory)) {
    if (!name.endsWith(ENDING)) continue;
    const descriptor = openSync(join(directory, name), constants.O_RDWR);
    try {
      const pack = readFileSync(descriptor);
      for (let place = pack.indexOf(whose); place >= 0; place = pack.indexOf(whose, place + RECORD_BYTES)) {
        writeSync(descriptor, DESTROYED, 0, KEY_BYTES, place + WHOSE_BYTES);
        fsyncSync(descriptor);
      }
    } finally {
      closeSync(descriptor);
    }
  }
}

/** Whether a file is a pack that differs from an earlier copy only in keys that were destroyed since. */
export function isPackAfterErasures(file: string, earlier: string): boolean {
  if (!file.endsWith(ENDING)) return false;
  const now = readFileSync(file);
  const then = readFileSync(earlier);
  for (let key = HEADER.length + WHOSE_BYTES; key < then.length; key += RECORD_BYTES)
    if (now.subarray(key, key + KEY_BYTES).equals(DESTROYED)) DESTROYED.copy(then, key);
  return now.equals(then);
}
