// A full backup: log, keys, evidence and published media in one directory, laid out like a data directory.
import { existsSync } from 'node:fs';
import { mkdir, readdir, rename, rm, stat } from 'node:fs/promises';
import { basename, join, relative, resolve, sep } from 'node:path';
import type { Config } from '#app/config.ts';
import { evidenceEvents, type EvidenceEvent } from '#community';
import {
  backupLog,
  logFileIn,
  TargetExists,
  toDiskError,
  type Verification,
  type VerificationProgress,
} from '#event-log';
import { instantOf, systemClock, type Instant } from '#kernel';
import { recordBackup } from '#app/last-backup.ts';
import { mediaEvents } from '#chronicle/media';
import {
  KeyFileDamaged,
  KeyMissing,
  openSecretsDirectory,
  PUBLISHED,
  removalMarkerPathOf,
  SealBroken,
  syncDirectory,
} from '#runtime';
import { backupNameOf, readAndVerifyManifest, copyDurably, hashFile, writeManifest } from './backup-files.ts';
import { differsByErasure, reapplyErasures } from './erasures.ts';
import { EXIT, Failure } from './failure.ts';
import { openConfiguredLog } from './log.ts';
import { restoreConfiguredLog, type RestoredLog } from './restore-log.ts';

const STORES = ['secrets', 'evidence'] as const;
const NAMED_BY_HASH = /^evidence\/(..|published)\/[0-9a-f]{64}$/;
/** Skips temporary key files, unfinished uploads and the file system's own entries. */
const LEFT_OUT = /^(\.|incoming$|lost\+found$)/;

type OnProgress = (progress: VerificationProgress) => void;

export interface FullBackup extends Verification {
  readonly directory: string;
  readonly at: Instant;
  /** Evidence and published files that are missing or do not match their hash. The rest is backed up anyway. */
  readonly damaged: readonly string[];
  /** People whose key is missing although they were not erased, so that their names and texts cannot be read. */
  readonly keyless: readonly string[];
}

/**
 * Writes a full backup into a new directory inside `target`. The directory's name ends in `.part` until the backup is
 * complete.
 */
export async function backUpAll(config: Config, target: string, onProgress: OnProgress): Promise<FullBackup> {
  assertCanBackUp(config, target);
  const at = instantOf(systemClock.now());
  const directory = join(target, backupNameOf(at));
  const draft = `${directory}.part`;
  try {
    await mkdir(draft, { recursive: true, mode: 0o700 });
    // Copy the log first. Keys and evidence are stored before the events that need them, so copying them afterwards
    // misses nothing.
    const { file: log, ...verified } = await backupLog(logFileIn(config.data), logFileIn(draft), onProgress);
    const hashes = new Map([[basename(log), await hashFile(log)]]);
    const damaged: string[] = [];
    for (const store of STORES) {
      for await (const file of walkFiles(config[store])) {
        const path = join(store, relative(config[store], file));
        if (!(await copyUnlessWithdrawn(file, join(draft, path)))) continue;
        hashes.set(path, await hashFile(join(draft, path)));
        if (NAMED_BY_HASH.test(path) && hashes.get(path) !== basename(path)) damaged.push(file);
      }
    }
    for (const path of listFilesInLog(config, log)) {
      const file = join(config.evidence, path);
      if (!hashes.has(join('evidence', path)) && !isWithdrawn(file)) damaged.push(file);
    }
    const keyless = findPeopleWithoutKeys(config, log, join(draft, 'secrets'));
    await writeManifest(draft, { at, hashes });
    await rename(draft, directory);
    await syncDirectory(target);
    return { ...verified, directory, at, damaged, keyless };
  } catch (error) {
    throw toDiskError(target, error);
  } finally {
    if (existsSync(draft)) await rm(draft, { recursive: true });
  }
}

const isWithdrawn = (file: string): boolean => existsSync(removalMarkerPathOf(file));

/**
 * Copies a file, unless it is a published file that is withdrawn before or during the copy. @returns whether the copy
 * was kept
 */
async function copyUnlessWithdrawn(file: string, copy: string): Promise<boolean> {
  await copyDurably(file, copy).catch((error: unknown) => {
    if (!isWithdrawn(file)) throw error;
  });
  if (!isWithdrawn(file)) return true;
  await rm(copy, { force: true });
  return false;
}

/**
 * Lists the evidence and media files that should exist according to the log. The paths are relative to the evidence
 * directory.
 */
function listFilesInLog(config: Config, file: string): string[] {
  const log = openConfiguredLog(config, file);
  const readEventData = <T>({ wire }: { readonly wire: string }): T[] =>
    log.readFacts([wire], 0, log.head().position).map(({ data }) => data as T);
  const readMediumIds = (event: { readonly wire: string }) =>
    new Set(readEventData<{ readonly medium: string }>(event).map(({ medium }) => medium));
  try {
    const filed = readEventData<EvidenceEvent['data']>(evidenceEvents.EvidenceFiled);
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
function findPeopleWithoutKeys(config: Config, file: string, keys: string): string[] {
  const secrets = openSecretsDirectory(keys, { create: false });
  const [tried, keyless] = [new Set<string>(), new Set<string>()];
  const log = openConfiguredLog(config, file);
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

function assertCanBackUp(config: Config, target: string): void {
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
    if (!isWithdrawn(path) && (await stat(path)).isDirectory()) yield* walkFiles(path);
    else yield path;
  }
}

/**
 * Checks everything before writing anything. Existing keys and evidence are kept. Media withdrawn since the backup stay
 * withdrawn, provided that the evidence directory still exists.
 */
export async function restoreAll(config: Config, backup: string, erased: readonly string[]): Promise<RestoredLog> {
  if (existsSync(logFileIn(config.data))) throw new TargetExists(logFileIn(config.data));
  const { at, hashes } = await readAndVerifyManifest(backup);
  openConfiguredLog(config, logFileIn(backup)).close();
  const missing = new Map<string, string>();
  for (const [path, hash] of hashes) {
    const store = STORES.find((name) => path.startsWith(name + sep));
    if (store === undefined) continue;
    const file = join(config[store], relative(store, path));
    if (isWithdrawn(file)) continue;
    if (!existsSync(file)) missing.set(path, file);
    else if ((await hashFile(file)) !== hash && !differsByErasure(file, join(backup, path))) {
      throw new Failure(
        'TargetExists',
        `${file} differs from the backup; move it away, or restore into an empty directory`,
        EXIT.unreachable,
      );
    }
  }
  return restoreConfiguredLog(config, logFileIn(backup), async () => {
    for (const [path, file] of missing) await copyDurably(join(backup, path), file);
    reapplyErasures(config, erased);
    await recordBackup(config.data, at);
  });
}
