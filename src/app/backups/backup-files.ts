// File handling for full backups: their names, durable copies, and the manifest that lists each file's hash.
import { createHash } from 'node:crypto';
import { createReadStream, existsSync, readFileSync } from 'node:fs';
import { mkdir, open, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { ConfigError } from '../config.ts';
import { Failure, EXIT } from '../failure.ts';
import { toDiskError } from '#event-log';
import { INSTANT, VERSION, type Instant } from '#kernel';
import { syncDirectory } from '#runtime';

/** The directories that a full backup holds besides the log. */
export const STORES = ['secrets', 'evidence'] as const;

const MANIFEST = 'manifest.txt';
const FORMAT = 'biolithic backup 1';
const ENTRY = /^([0-9a-f]{64}) {2}(log\.sqlite|(?:secrets|evidence)(?:\/[^./][^/]*)+)$/;

export interface Manifest {
  readonly at: Instant;
  /** SHA-256 by path within the backup. */
  readonly hashes: ReadonlyMap<string, string>;
}

export const backupNameOf = (at: Instant): string => `biolithic-${at.replaceAll(':', '-')}`;

const NAME = /^biolithic-(.{10}T\d\d)-(\d\d)-(.*?Z)/;

/** Undefined unless the directory has a manifest that can be read. */
async function readManifestTime(backup: string): Promise<Instant | undefined> {
  const [format, at = ''] = (await readFile(join(backup, MANIFEST), 'utf8').catch(() => '')).split('\n', 2);
  return format === FORMAT && INSTANT.test(at) ? at : undefined;
}

function isBackup(directory: string): boolean {
  const manifest = join(directory, MANIFEST);
  return existsSync(manifest) && readFileSync(manifest, 'utf8').startsWith(`${FORMAT}\n`);
}

/**
 * A backup is laid out like a data directory, but whatever writes into it makes it unfit for a restore.
 * @param stores the directories of keys and evidence, if they are written too
 */
export function assertIsNotBackup(data: string, stores: readonly string[] = []): void {
  const backup = [data, ...stores.map(dirname)].find(isBackup);
  if (backup === undefined) return;
  throw new ConfigError([
    `${backup} is a backup, and must stay as it is. To bring the community back, run: biolithic restore ${backup} --data DIRECTORY. To only look at it, add --practice`,
    `If your community has been running in this directory, delete its ${MANIFEST}`,
  ]);
}

/** Whether a directory is a finished backup that still has the name it was given. */
export async function hasOriginalName(backup: string): Promise<boolean> {
  const at = await readManifestTime(backup);
  return at !== undefined && basename(backup) === backupNameOf(at);
}

/** The names of the directories in `target`, which need not exist yet. Links are left out. */
export async function listDirectories(target: string): Promise<string[]> {
  const entries = existsSync(target) ? await readdir(target, { withFileTypes: true }) : [];
  return entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
}

interface FoundBackup {
  readonly directory: string;
  readonly at: Instant;
  readonly isFinished: boolean;
}

/** Lists the full backups in a directory, oldest first. Renamed and unfinished ones are included. */
export async function listBackups(target: string): Promise<FoundBackup[]> {
  const found: FoundBackup[] = [];
  for (const name of await listDirectories(target)) {
    const directory = join(target, name);
    const named = NAME.exec(name)?.slice(1).join(':') ?? '';
    const at = INSTANT.test(named) ? named : await readManifestTime(directory);
    if (at !== undefined) found.push({ directory, at, isFinished: !name.endsWith('.part') });
  }
  return found.toSorted((a, b) => a.at.localeCompare(b.at));
}

export async function hashFile(file: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of createReadStream(file)) hash.update(chunk);
  return hash.digest('hex');
}

/**
 * Makes a copy that only its owner can read. It is renamed into place when complete, so a full disk cannot leave half a
 * key.
 */
export async function copyDurably(from: string, to: string): Promise<void> {
  await mkdir(dirname(to), { recursive: true, mode: 0o700 });
  const source = await open(from, 'r');
  const draft = join(dirname(to), `.draft-${basename(to)}`);
  try {
    await writeFile(draft, source.createReadStream(), { mode: 0o600, flush: true });
    await rename(draft, to);
  } catch (error) {
    throw toDiskError(dirname(to), error);
  } finally {
    await source.close();
    await rm(draft, { force: true });
  }
  await syncDirectory(dirname(to));
}

export async function writeManifest(backup: string, { at, hashes }: Manifest): Promise<void> {
  const lines = [FORMAT, at, `${hashes.size} files`, ...[...hashes].map(([path, hash]) => `${hash}  ${path}`)];
  // Not in the manifest, which earlier versions must still be able to read.
  await writeFile(join(backup, 'version.txt'), `Biolithic ${VERSION}\n`, { mode: 0o600, flush: true });
  await writeFile(join(backup, MANIFEST), `${lines.join('\n')}\n`, { mode: 0o600, flush: true });
  await syncDirectory(backup);
}

const backupDamagedFailure = (file: string): Failure =>
  new Failure('BackupDamaged', `${file} is missing or damaged; restore another backup`);

/** Reads the manifest and checks every file against it. @throws Failure NoBackup, BackupDamaged */
export async function readAndVerifyManifest(backup: string): Promise<Manifest> {
  const manifest = join(backup, MANIFEST);
  if (!existsSync(manifest)) {
    throw new Failure(
      'NoBackup',
      `${backup} has no ${MANIFEST}; name one of the biolithic-… directories that a full backup made`,
      EXIT.unreachable,
    );
  }
  const [format, at = '', count, ...entries] = (await readFile(manifest, 'utf8')).trimEnd().split('\n');
  if (format !== FORMAT || !INSTANT.test(at) || count !== `${entries.length} files`)
    throw backupDamagedFailure(manifest);
  const hashes = new Map<string, string>();
  for (const entry of entries) {
    const [, hash, path] = ENTRY.exec(entry) ?? [];
    if (hash === undefined || path === undefined) throw backupDamagedFailure(manifest);
    const file = join(backup, path);
    if (!existsSync(file) || (await hashFile(file)) !== hash) throw backupDamagedFailure(file);
    hashes.set(path, hash);
  }
  return { at, hashes };
}
