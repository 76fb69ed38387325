// Backs up a live log file, and restores a backup.
import { closeSync, existsSync, mkdirSync, openSync, readdirSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { backup, DatabaseSync } from 'node:sqlite';
import { LogError } from '../errors.ts';
import { toDiskError } from './failure.ts';
import { openCheckedReader } from './file-check.ts';
import { lockDirectory } from './lock.ts';
import { logFileIn, renameDurably, restoreDraftIn, syncToDisk } from './log-file.ts';
import { openForReading } from './schema.ts';
import { verifyLog, type Verification, type VerificationProgress } from './verify.ts';

/** The target already exists, and is never overwritten. */
export class TargetExists extends LogError {
  readonly target: string;

  constructor(target: string, advice?: string) {
    super(`${target} exists already and is not overwritten${advice === undefined ? '' : `; ${advice}`}`);
    this.target = target;
  }
}

/** Copy all pages in one step. A stepwise backup would restart whenever another connection commits. */
const ALL_PAGES = 2 ** 31 - 1;

/**
 * Copies a consistent snapshot of a log to a new file (0600), and verifies the copy. Safe while a service is writing.
 * @param target a file name, or a directory in which to create `log-<position>.sqlite`
 * @throws TargetExists, LogFileRejected, DiskFull
 */
export async function backupLog(
  file: string,
  target: string,
  onProgress?: (progress: VerificationProgress) => void,
): Promise<Verification & { readonly file: string }> {
  const isDirectory = existsSync(target) && statSync(target).isDirectory();
  if (existsSync(target) && !isDirectory) throw new TargetExists(target);
  const making = isDirectory ? join(target, `.backup-${process.pid}`) : `${target}.part`;
  openCheckedReader(file).close();
  rmSync(making, { force: true });
  try {
    closeSync(openSync(making, 'wx', 0o600));
    await copyPages(file, making);
    const verified = await verifyLog(making, onProgress);
    const made = isDirectory ? join(target, `log-${verified.position}.sqlite`) : target;
    if (existsSync(made)) throw new TargetExists(made);
    renameDurably(making, made);
    return { ...verified, file: made };
  } catch (error) {
    throw toDiskError(dirname(making), error);
  } finally {
    for (const ending of ['', '-journal', '-wal', '-shm']) rmSync(making + ending, { force: true });
  }
}

async function copyPages(file: string, to: string): Promise<void> {
  const source = openForReading(file);
  try {
    await backup(source, to, { rate: ALL_PAGES });
  } finally {
    source.close();
  }
  // Make the copy a single file, with no write-ahead log.
  const copy = new DatabaseSync(to);
  copy.exec('PRAGMA journal_mode = DELETE');
  copy.close();
  syncToDisk(to);
}

export interface RestoreOptions {
  /** The namespace that the backup must have. */
  readonly namespace?: string;
  /** Reports the progress of verifying the backup. */
  readonly onProgress?: (progress: VerificationProgress) => void;
  /**
   * Restores the files that the log depends on. Called after all checks have passed, and before a service can start.
   * @param isInCluster whether the cluster holds this history already, so that only another replica is being set up
   */
  readonly prepare?: (isInCluster: boolean) => Promise<void>;
}

/**
 * Restores a backup into a data directory that has no log. The backup may also be of a replica's local copy. Views and
 * copies that were ahead of the backup detect that from the chain hash, and are rebuilt.
 * @throws TargetExists if the directory has a log
 * @throws LogLocked, or LogFileRejected if the backup is damaged or has another namespace
 */
export function restoreLog(from: string, directory: string, options: RestoreOptions = {}): Promise<Verification> {
  return restoreThroughDraft(directory, from, options, async (draft, prepare) => {
    const file = logFileIn(draft);
    closeSync(openSync(file, 'wx', 0o600));
    await copyPages(from, file);
    convertCopyToLog(file);
    const verified = await verifyLog(file, options.onProgress);
    await prepare(false);
    return verified;
  });
}

/** A restore never replaces a log. @throws TargetExists */
export function assertHasNoLog(directory: string): void {
  const file = logFileIn(directory);
  const taken = [file, `${file}-wal`].find((one) => existsSync(one));
  if (taken !== undefined)
    throw new TargetExists(taken, 'stop the service, and move log.sqlite* out of the data directory');
}

/** Turns a replica's copy into a standalone log, without changing its events. */
function convertCopyToLog(file: string): void {
  const db = new DatabaseSync(file);
  try {
    db.exec(`UPDATE log SET value = 'log' WHERE key = 'kind'; DELETE FROM log WHERE key NOT IN ('kind', 'namespace')`);
  } finally {
    db.close();
  }
}

/**
 * Calls `make` to write a log file in a draft directory, then moves the file into place. While the draft exists, even
 * after a crash, no service can start. If the restore fails before `prepare` is called, the draft is removed.
 */
export async function restoreThroughDraft<T>(
  directory: string,
  from: string,
  { namespace, prepare }: RestoreOptions,
  make: (draft: string, prepare: NonNullable<RestoreOptions['prepare']>) => Promise<T>,
): Promise<T> {
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  const file = logFileIn(directory);
  const draft = restoreDraftIn(directory);
  const lock = lockDirectory(directory);
  let isUnfinished = existsSync(draft);
  try {
    assertHasNoLog(directory);
    openCheckedReader(from, namespace === undefined ? {} : { namespace }).close();
    mkdirSync(draft, { recursive: true, mode: 0o700 });
    syncToDisk(directory);
    for (const leftover of readdirSync(draft)) rmSync(join(draft, leftover));
    const made = await make(draft, async (isInCluster) => {
      isUnfinished = true;
      await prepare?.(isInCluster);
    });
    renameDurably(logFileIn(draft), file);
    isUnfinished = false;
    return made;
  } catch (error) {
    throw toDiskError(directory, error);
  } finally {
    if (!isUnfinished) rmSync(draft, { recursive: true, force: true });
    lock.release();
  }
}
