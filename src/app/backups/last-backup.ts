// What is remembered of backups: the last full one, whoever made it, the last nightly one, the last copy elsewhere, and their places.
import { readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { INSTANT, type Instant } from '#kernel';
import { listBackups } from './backup-files.ts';

export interface NightlyRecord {
  readonly at: Instant;
  readonly hasProblem: boolean;
  /** Where it went. Versions up to 1.0 did not note that. */
  readonly target: string | undefined;
}

async function writeLines(file: string, lines: readonly string[]): Promise<void> {
  const draft = `${file}.${process.pid}`;
  try {
    await writeFile(draft, `${lines.join('\n')}\n`);
    await rename(draft, file);
  } finally {
    await rm(draft, { force: true });
  }
}

/** An unreadable file is treated as "no backup yet". */
const readLines = async (file: string): Promise<string[]> =>
  (await readFile(file, 'utf8').catch(() => '')).trim().split('\n');

export const recordBackup = (data: string, at: Instant): Promise<void> => writeLines(join(data, 'last-backup'), [at]);

/** The directories that `biolithic backup` has written to. */
export const readBackupPlaces = async (data: string): Promise<string[]> =>
  (await readLines(join(data, 'backup-places'))).filter(Boolean);

export const recordBackupPlace = async (data: string, place: string): Promise<void> =>
  writeLines(join(data, 'backup-places'), [...new Set([...(await readBackupPlaces(data)), resolve(place)])]);

export async function readLastBackupTime(data: string): Promise<Instant | undefined> {
  const [at = ''] = await readLines(join(data, 'last-backup'));
  return INSTANT.test(at) ? at : undefined;
}

export const recordNightly = (data: string, { at, hasProblem, target = '' }: NightlyRecord): Promise<void> =>
  writeLines(join(data, 'last-nightly-backup'), [at, hasProblem ? 'problem' : 'ok', target]);

export async function readLastNightly(data: string): Promise<NightlyRecord | undefined> {
  const [at = '', outcome, target] = await readLines(join(data, 'last-nightly-backup'));
  return INSTANT.test(at) ? { at, hasProblem: outcome !== 'ok', target } : undefined;
}

/** Whether a directory that got a nightly backup has none any more, as when its disk is not mounted. */
export async function areBackupsGone(data: string, target: string): Promise<boolean> {
  const last = await readLastNightly(data);
  if (!last || (last.target ?? target) !== target) return false;
  // A directory that cannot be read fails with its own reason.
  const found = await listBackups(target).catch(() => undefined);
  return found?.every(({ isFinished }) => !isFinished) ?? false;
}

/** Reads the note that `deploy/copy-backup` leaves beside the backups. Undefined if it has never run, and null if it has only failed. */
export async function readLastCopy(backups: string): Promise<Instant | null | undefined> {
  const [at = ''] = await readLines(join(backups, 'last-copy'));
  if (at === 'never') return null;
  return INSTANT.test(at) ? at : undefined;
}
