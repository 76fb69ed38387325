// Stores secrets in a local directory, which several replicas may share. Keys are in `service/<purpose>.key` and
// `person/<xx>/<person>.key`.
// An empty file `person/erased/<person>` marks that all of that person's keys are destroyed.
import {
  createCipheriv,
  createDecipheriv,
  createHmac,
  createSecretKey,
  hash,
  hkdfSync,
  randomBytes,
} from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, statSync, unlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { LRUCache } from 'lru-cache';
import { systemClock, type Clock } from '#kernel';
import { DRAFT, destroyKeyFile, makeKeyFile, writeFileAtomically, readKeyFile } from './key-files.ts';
import { destroyKeysInPacks, readKeyFromPack, makeKeyPack } from './key-packs.ts';
import { runtimeRejections } from './rejections.ts';
import type { PersonalText, Encrypted, Secrets } from './secrets.ts';

const MARKER = 'biolithic-secrets';
const MARKER_TEXT = 'biolithic secrets 1\n';
const ID = /^[A-Za-z0-9_-]{1,128}$/;
const PREFIX = 'sealed.1.';
const PACKED = 'sealed.2.';
const NONCE_BYTES = 12;
const TAG_BYTES = 16;
/** How many personal keys are cached in memory. */
const CACHED_KEYS = 10_000;
/** How long a key stays cached, in ms. Kept short because another replica may destroy the key. */
const RECHECK = 1_000;
const STALE_DRAFT = 3_600_000;

/** The directory holds no secrets, and new ones must not be created because the log depends on the original keys. */
export class SecretsMissing extends Error {
  constructor(directory: string) {
    super(`${directory} holds no secrets of this log; name the directory that does, or restore it from a backup`);
    this.name = 'SecretsMissing';
  }
}

/** A key is missing, although the service never destroyed it. */
export class KeyMissing extends Error {
  constructor(file: string, lastResort = '') {
    super(`${file}: the key is missing; restore it from a backup of the secrets${lastResort}`);
    this.name = 'KeyMissing';
  }
}

/** The text is not in the encrypted format, was altered, or was encrypted for another person. */
export class SealBroken extends Error {
  constructor(reason: string) {
    super(reason);
    this.name = 'SealBroken';
  }
}

export interface SecretsDirectoryOptions {
  /** Whether to create the store if it is missing. Must be false if replicas on several machines share one store. */
  readonly create: boolean;
  /** The clock that expires cached keys. */
  readonly clock?: Pick<Clock, 'monotonic'>;
}

/** @throws SecretsMissing, or Error if the directory holds unrelated files */
export function openSecretsDirectory(
  directory: string,
  { create, clock = systemClock }: SecretsDirectoryOptions,
): Secrets {
  const marker = join(directory, MARKER);
  if (!existsSync(marker)) {
    if (!create) throw new SecretsMissing(directory);
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    const other = readdirSync(directory).find((name) => name !== MARKER && name !== 'service' && name !== 'person');
    if (other !== undefined)
      throw new Error(`${directory} holds other things (${other}); secrets need a directory of their own`);
    writeFileSync(marker, MARKER_TEXT, { mode: 0o600 });
  }
  removeStaleDrafts(directory);
  return new SecretsDirectory(directory, clock, create);
}

export const serviceKeyFileIn = (directory: string, purpose: string): string =>
  join(directory, 'service', `${purpose}.key`);

const erasedMarkersDirectory = (directory: string): string => join(directory, 'person', 'erased');

/** The people whose keys are all destroyed. */
export const listErasedPeople = (directory: string): string[] =>
  existsSync(erasedMarkersDirectory(directory))
    ? readdirSync(erasedMarkersDirectory(directory)).filter((name) => ID.test(name))
    : [];

interface CachedKey {
  readonly key: Uint8Array | 'destroyed' | undefined;
  readonly checked: number;
}

class SecretsDirectory implements Secrets {
  private readonly directory: string;
  private readonly clock: Pick<Clock, 'monotonic'>;
  private readonly mayMakeServiceKeys: boolean;
  private readonly purposes = new Map<string, Uint8Array>();
  private readonly persons = new LRUCache<string, CachedKey>({ max: CACHED_KEYS });

  constructor(directory: string, clock: Pick<Clock, 'monotonic'>, mayMakeServiceKeys: boolean) {
    this.mayMakeServiceKeys = mayMakeServiceKeys;
    this.directory = directory;
    this.clock = clock;
  }

  /** @throws Rejection KeyDestroyed if the person was erased */
  seal(person: string, text: string): Encrypted {
    return encryptWithKey(this.getOrCreateKey(person), PREFIX + person, text);
  }

  sealAll(texts: readonly PersonalText[]): (Encrypted | undefined)[] {
    this.assertDirectoryExists();
    const kept = texts.filter(
      ({ person }) => !existsSync(this.keyFileOf(person)) || this.readPersonKey(person) !== 'destroyed',
    );
    const { name, keys } = makeKeyPack(
      this.packsDirectory,
      kept.map(({ person }) => person),
    );
    const sealed = new Map(
      kept.map((one, at) => [
        one,
        encryptWithKey(keys[at] as Uint8Array, `${PACKED}${one.person}.${name}-${at}`, one.text),
      ]),
    );
    return texts.map((one) => sealed.get(one));
  }

  /** @throws Rejection KeyDestroyed */
  mark(person: string, text: string): string {
    const key = hkdfSync('sha256', this.getOrCreateKey(person), '', 'mark', 32);
    return createHmac('sha256', new Uint8Array(key)).update(text).digest('base64url');
  }

  open(sealed: Encrypted): string | undefined {
    const end = sealed.lastIndexOf('.');
    const header = sealed.slice(0, end);
    const bytes = Buffer.from(sealed.slice(end + 1), 'base64url');
    const [kind, version, person = '', place, rest] = header.split('.');
    const isForm = kind === 'sealed' && rest === undefined && (place === undefined ? version === '1' : version === '2');
    if (!isForm || !ID.test(person) || bytes.length < NONCE_BYTES + TAG_BYTES)
      throw new SealBroken('the text is not a sealed text');
    const key = place === undefined ? this.readPersonKey(person) : this.readPackedKey(person, place);
    if (key === 'destroyed') return undefined;
    if (key === undefined)
      throw new KeyMissing(place === undefined ? this.keyFileOf(person) : join(this.packsDirectory, place));
    // Node is several times slower with a raw key than with a key object, and lists decrypt a name for every row.
    const decipher = createDecipheriv('aes-256-gcm', createSecretKey(key), bytes.subarray(0, NONCE_BYTES)).setAAD(
      Buffer.from(header),
    );
    decipher.setAuthTag(bytes.subarray(-TAG_BYTES));
    try {
      return decipher.update(bytes.subarray(NONCE_BYTES, -TAG_BYTES), undefined, 'utf8') + decipher.final('utf8');
    } catch (cause) {
      throw Object.assign(new SealBroken('the sealed text was altered'), { cause });
    }
  }

  destroy(person: string): void {
    destroyKeyFile(this.keyFileOf(person));
    this.cacheKey(person, 'destroyed');
    destroyKeysInPacks(this.packsDirectory, person);
    // Write the marker last, so that an erasure interrupted by a crash is run again.
    writeFileAtomically(join(erasedMarkersDirectory(this.directory), person), new Uint8Array());
  }

  key(purpose: string): Uint8Array {
    const held = this.purposes.get(purpose);
    if (held) return held;
    if (!ID.test(purpose)) throw new Error(`not a purpose of a key: ${purpose}`);
    const file = serviceKeyFileIn(this.directory, purpose);
    let key = readKeyFile(file);
    if (key === undefined) {
      this.assertDirectoryExists();
      if (!this.mayMakeServiceKeys)
        throw new KeyMissing(file, `. Only if no backup has it, run: biolithic new-key ${purpose}`);
      key = makeKeyFile(file);
    }
    if (key === 'destroyed') throw new Error(`${file}: the service's key was destroyed`);
    this.purposes.set(purpose, key);
    return key;
  }

  /**
   * Call this before creating a key. If the directory disappears while the service runs, it must not be silently
   * refilled with new keys.
   * @throws SecretsMissing
   */
  private assertDirectoryExists(): void {
    if (!existsSync(join(this.directory, MARKER))) throw new SecretsMissing(this.directory);
  }

  private get packsDirectory(): string {
    return join(this.directory, 'person', 'packs');
  }

  /** Reads a person's key from a key pack. `place` has the form `<pack name>-<index>`. */
  private readPackedKey(person: string, place: string): Uint8Array | 'destroyed' | undefined {
    const [name = '', at = ''] = place.split('-');
    return /^\d{1,9}$/.test(at) ? readKeyFromPack(this.packsDirectory, { name, at: Number(at), person }) : undefined;
  }

  private getOrCreateKey(person: string): Uint8Array {
    let key = this.readPersonKey(person);
    if (key === undefined) {
      this.assertDirectoryExists();
      key = makeKeyFile(this.keyFileOf(person));
      this.cacheKey(person, key);
    }
    if (key === 'destroyed') throw runtimeRejections.KeyDestroyed();
    return key;
  }

  private readPersonKey(person: string): Uint8Array | 'destroyed' | undefined {
    const held = this.persons.get(person);
    if (held && held.key !== undefined && this.clock.monotonic() - held.checked < RECHECK) return held.key;
    const key = readKeyFile(this.keyFileOf(person));
    if (key !== undefined) this.cacheKey(person, key);
    return key;
  }

  private cacheKey(person: string, key: Uint8Array | 'destroyed'): void {
    this.persons.set(person, { key, checked: this.clock.monotonic() });
  }

  private keyFileOf(person: string): string {
    if (!ID.test(person)) throw new Error(`not a person's id: ${person}`);
    return join(this.directory, 'person', hash('sha256', person).slice(0, 2), `${person}.key`);
  }
}

/** `header` becomes the prefix of the result, and is authenticated on decryption. */
function encryptWithKey(key: Uint8Array, header: string, text: string): Encrypted {
  const nonce = randomBytes(NONCE_BYTES);
  const cipher = createCipheriv('aes-256-gcm', key, nonce).setAAD(Buffer.from(header));
  const sealed = Buffer.concat([nonce, cipher.update(text, 'utf8'), cipher.final(), cipher.getAuthTag()]);
  return `${header}.${sealed.toString('base64url')}`;
}

function removeStaleDrafts(directory: string): void {
  for (const name of readdirSync(directory, { recursive: true, encoding: 'utf8' })) {
    if (!name.split('/').at(-1)?.startsWith(DRAFT)) continue;
    const file = join(directory, name);
    const modified = statSync(file, { throwIfNoEntry: false })?.mtimeMs;
    if (modified !== undefined && systemClock.now() - modified > STALE_DRAFT) unlinkSync(file);
  }
}
