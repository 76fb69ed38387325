// A full backup: log, keys, evidence and published media in one directory, laid out like a data directory.
import { existsSync } from 'node:fs';
import { link, mkdir, readdir, rename, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { mediaEvents } from '#chronicle/media';
import { EXIT, Failure } from '../failure.ts';
import { evidenceEvents, type EvidenceFiled } from '#community';
import {
  backupLog,
  logFileIn,
  openLogReader,
  toDiskError,
  type Verification,
  type VerificationProgress,
} from '#event-log';
import type { Instant } from '#kernel';
import {
  isRemovedForGood,
  KeyFileDamaged,
  KeyMissing,
  openSecretsDirectory,
  PUBLISHED,
  SealBroken,
  syncDirectory,
  KEY_PURPOSES,
} from '#runtime';
import type { Config } from '../config.ts';
import { lacksOnlyLaterKeys } from '../early-keys.ts';
import { backupNameOf, copyDurably, hashFile, listBackups, STORES, writeManifest } from './backup-files.ts';
import { addRevocations, readRevocations } from './revocations-file.ts';

const NAMED_BY_HASH = /^evidence\/(..|published)\/[0-9a-f]{64}$/;
/** Skips temporary key files, unfinished uploads and the file system's own entries. */
const LEFT_OUT = /^(\.|incoming$|lost\+found$)/;
const MAX_PEOPLE_LISTED = 20;
export const FAULTS = 'faults.txt';

export type BackupSource = Pick<Config, 'data' | 'secrets' | 'evidence'>;

interface BackupOptions {
  readonly at: Instant;
  readonly onProgress?: (progress: VerificationProgress) => void;
  /** Called before a file is copied. If it throws, nothing of the backup is left. */
  readonly beforeCopy?: (file: string) => Promise<void>;
}

export interface FullBackup extends Verification {
  readonly directory: string;
  /** Which keys or files were missing or damaged. The rest is backed up anyway. */
  readonly fault: Failure | undefined;
}

/**
 * Writes a full backup into a new directory inside `target`. The directory's name ends in `.part` until the backup is
 * complete.
 */
export async function backUpAll(
  config: BackupSource,
  target: string,
  { at, onProgress, beforeCopy }: BackupOptions,
): Promise<FullBackup> {
  assertCanBackUp(config, target);
  const directory = join(target, backupNameOf(at));
  const draft = `${directory}.part`;
  try {
    await mkdir(draft, { recursive: true, mode: 0o700 });
    const previous = (await listBackups(target)).findLast((one) => one.isFinished && one.at <= at)?.directory;
    // Copy the log first. Keys and evidence are stored before the events that need them, so copying them afterwards
    // misses nothing.
    await beforeCopy?.(logFileIn(config.data));
    const { file: log, ...verified } = await backupLog(logFileIn(config.data), logFileIn(draft), onProgress);
    const hashes = new Map([[basename(log), await hashFile(log)]]);
    const damaged: string[] = [];
    for (const store of STORES) {
      for await (const file of walkFiles(config[store])) {
        const path = join(store, relative(config[store], file));
        const copy = join(draft, path);
        const isNamedByHash = NAMED_BY_HASH.test(path);
        if (isNamedByHash && previous && (await linkIfUnchanged(file, join(previous, path), copy))) {
          hashes.set(path, basename(path));
          continue;
        }
        await beforeCopy?.(file);
        if (!(await copyUnlessRemoved(file, copy))) continue;
        hashes.set(path, await hashFile(copy));
        if (isNamedByHash && hashes.get(path) !== basename(path)) damaged.push(file);
      }
    }
    for (const path of listFilesInLog(log)) {
      const file = join(config.evidence, path);
      if (!hashes.has(join('evidence', path)) && !isRemovedForGood(file)) damaged.push(file);
    }
    const keys = join(draft, 'secrets');
    const fault = toFault(damaged, findPeopleWithoutKeys(log, keys), findFaultyServiceKeys(log, keys), config.secrets);
    if (fault) await writeFile(join(draft, FAULTS), `${fault.message}\n`, { mode: 0o600, flush: true });
    await writeManifest(draft, { at, hashes });
    // For the older backups in the same place.
    addRevocations(target, readRevocations(config.data));
    await rename(draft, directory);
    await syncDirectory(target);
    return { ...verified, directory, fault };
  } catch (error) {
    throw toDiskError(target, error);
  } finally {
    if (existsSync(draft)) await rm(draft, { recursive: true });
  }
}

/** Whether nothing was missing or damaged when a backup was made. */
export const isComplete = (backup: string): boolean => !existsSync(join(backup, FAULTS));

/**
 * @param damaged evidence and published files that are missing or do not match their hash
 * @param keyless people whose key is missing although they were not erased
 * @param serviceKeys the names of the service's own key files that are missing or damaged
 */
function toFault(
  damaged: readonly string[],
  keyless: readonly string[],
  serviceKeys: readonly string[],
  secrets: string,
): Failure | undefined {
  const faults: string[] = [];
  if (damaged.length > 0)
    faults.push(
      `these files are missing or damaged; check --evidence, or copy them from an older backup: ${damaged.join(', ')}`,
    );
  if (keyless.length > 0) {
    const more = keyless.length > MAX_PEOPLE_LISTED ? [`… (${keyless.length})`] : [];
    const named = [...keyless.slice(0, MAX_PEOPLE_LISTED), ...more].join(', ');
    faults.push(
      `the keys of these people are missing or wrong; copy them from an older backup into ${join(secrets, 'person')}: ${named}`,
    );
  }
  if (serviceKeys.length > 0)
    faults.push(
      `these keys of the service are missing or damaged; stop it, and copy them from an older backup into ${join(secrets, 'service')}: ${serviceKeys.join(', ')}`,
    );
  if (faults.length === 0) return undefined;
  return new Failure(
    damaged.length > 0 ? 'EvidenceDamaged' : 'KeyMissing',
    `the backup was made, but ${faults.join('\n  Also, ')}`,
  );
}

/**
 * Shares a file with the previous backup, if both that copy and the live file still have the hash that names them. The
 * live file is never linked, so damage to it cannot reach a backup. @returns whether it was linked
 */
async function linkIfUnchanged(file: string, previous: string, copy: string): Promise<boolean> {
  try {
    for (const one of [previous, file]) if ((await hashFile(one)) !== basename(file)) return false;
    if (isRemovedForGood(file)) return false;
    await mkdir(dirname(copy), { recursive: true, mode: 0o700 });
    await link(previous, copy);
  } catch {
    // The file is new, or this file system has no hard links. Copying reports any other fault.
    return false;
  }
  await syncDirectory(dirname(copy));
  return true;
}

/** Copies a file, unless it is removed for good before or during the copy. @returns whether the copy was kept */
async function copyUnlessRemoved(file: string, copy: string): Promise<boolean> {
  await copyDurably(file, copy).catch((error: unknown) => {
    if (!isRemovedForGood(file)) throw error;
  });
  if (!isRemovedForGood(file)) return true;
  await rm(copy, { force: true });
  return false;
}

/**
 * Lists the evidence and media files that should exist according to the log. The paths are relative to the evidence
 * directory.
 */
function listFilesInLog(file: string): string[] {
  const log = openLogReader(file);
  const readEventData = <T>({ wire }: { readonly wire: string }): T[] =>
    log.readFacts([wire], 0, log.head().position).map(({ data }) => data as T);
  const readMediumIds = (event: { readonly wire: string }) =>
    new Set(readEventData<{ readonly medium: string }>(event).map(({ medium }) => medium));
  try {
    const filed = readEventData<EvidenceFiled['data']>(evidenceEvents.EvidenceFiled);
    const withdrawn = readMediumIds(mediaEvents.MediumWithdrawn);
    const kept = [...readMediumIds(mediaEvents.MediumAdded)].filter((medium) => !withdrawn.has(medium));
    return [...filed.map(({ hash }) => join(hash.slice(0, 2), hash)), ...kept.map((medium) => join(PUBLISHED, medium))];
  } finally {
    log.close();
  }
}

/**
 * Matches a JSON string that holds an encrypted text. Captures the whole text, the header that names its key, and the
 * person.
 */
const ENCRYPTED_TEXT = /"((sealed\.[12]\.([\w-]+)(?:\.[\w-]+)?)\.[\w-]+)"/g;

/** Finds missing keys by decrypting one text for each key that the log uses. */
function findPeopleWithoutKeys(file: string, keys: string): string[] {
  const secrets = openSecretsDirectory(keys, { create: false });
  const tried = new Set<string>();
  const keyless = new Set<string>();
  const log = openLogReader(file);
  try {
    for (let batch = log.readAll(0); batch.length > 0; batch = log.readAll(batch.at(-1)?.position ?? 0)) {
      const texts = JSON.stringify(batch.map(({ data }) => data)).matchAll(ENCRYPTED_TEXT);
      for (const [, sealed = '', key = '', person = ''] of texts) {
        if (tried.has(key)) continue;
        tried.add(key);
        try {
          secrets.open(sealed);
        } catch (error) {
          if (![KeyMissing, KeyFileDamaged, SealBroken].some((kind) => error instanceof kind)) throw error;
          keyless.add(person);
        }
      }
    }
    return [...keyless];
  } finally {
    log.close();
  }
}

/** Reads each key as a starting service would. */
function findFaultyServiceKeys(file: string, keys: string): string[] {
  const log = openLogReader(file);
  const mayLackKeys = lacksOnlyLaterKeys(log, keys);
  log.close();
  const secrets = openSecretsDirectory(keys, { create: false });
  return KEY_PURPOSES.flatMap((purpose) => {
    try {
      secrets.key(purpose);
      return [];
    } catch (error) {
      if (!(error instanceof KeyMissing || error instanceof KeyFileDamaged)) throw error;
      return mayLackKeys && error instanceof KeyMissing ? [] : [`${purpose}.key`];
    }
  });
}

function assertCanBackUp(config: BackupSource, target: string): void {
  openSecretsDirectory(config.secrets, { create: false });
  if (!existsSync(config.evidence)) {
    throw new Failure(
      'NoEvidence',
      `${config.evidence} does not exist; say where the evidence is with --evidence`,
      EXIT.unreachable,
    );
  }
  if (STORES.some((store) => (resolve(target) + sep).startsWith(config[store] + sep))) {
    throw new Failure(
      'TargetInsideSource',
      `${target} would itself be backed up; name a directory outside keys and evidence`,
      EXIT.usage,
    );
  }
}

async function* walkFiles(directory: string): AsyncGenerator<string> {
  for (const name of await readdir(directory)) {
    if (LEFT_OUT.test(name)) continue;
    const path = join(directory, name);
    if (!isRemovedForGood(path) && (await stat(path)).isDirectory()) yield* walkFiles(path);
    else yield path;
  }
}
