// One night's backup: it takes the place of the oldest, and always leaves room on the disk.
import { existsSync, statfsSync, statSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { Failure } from '../failure.ts';
import { logFileIn } from '#event-log';
import { after, errorMessageOf, type Instant } from '#kernel';
import { listBackups } from './backup-files.ts';
import { backUpAll, isComplete, type BackupSource } from './full-backup.ts';
import { recordBackup } from './last-backup.ts';
import { deleteBackup, findRedundantBackups } from './old-backups.ts';

export interface NightlyJob extends BackupSource {
  readonly target: string;
  readonly keep: number;
  readonly at: Instant;
}

/** What stays free for the service and the rest of the machine: this many bytes, or a tenth of a smaller disk. */
const RESERVE = 1024 ** 3;
/** This many older backups are never deleted to make room. */
const ALWAYS_KEPT = 2;
/** No backup takes this long, so an unfinished one that is older was interrupted. */
const LONGEST_BACKUP = { hours: 12 };
const MORE_ROOM = 'free some space, or name another disk with --backups';

/** How many bytes backups may still take. Negative once the reserve is touched. */
function measureRoom(directory: string): number {
  const { bavail, blocks, bsize } = statfsSync(directory);
  return bavail * bsize - Math.min(RESERVE, (blocks * bsize) / 10);
}

/** A log's latest events are in its write-ahead file. */
const sizeOf = (file: string): number =>
  [file, `${file}-wal`].reduce((sum, one) => sum + (statSync(one, { throwIfNoEntry: false })?.size ?? 0), 0);

/**
 * Deletes backups from the end of `spare` until `bytes` fit, but none if that would not be enough. Only their logs
 * count, because they share their evidence.
 * @throws Failure NoRoom
 */
async function makeRoom(target: string, bytes: number, spare: string[], roomIn: typeof measureRoom): Promise<void> {
  while (roomIn(target) < bytes) {
    const freeable = spare.reduce((sum, backup) => sum + sizeOf(logFileIn(backup)), 0);
    const oldest = roomIn(target) + freeable >= bytes ? spare.pop() : undefined;
    if (oldest === undefined)
      throw new Failure(
        'NoRoom',
        `a backup would leave too little room on the disk that holds ${target}; ${MORE_ROOM}`,
      );
    await deleteBackup(oldest);
  }
}

/**
 * @returns what is wrong although the backup was made
 * @throws if none was made
 */
export async function backUpForTheNight(job: NightlyJob, roomIn = measureRoom): Promise<string[]> {
  const { target, keep, at } = job;
  for (const one of await listBackups(target))
    if (!one.isFinished && after(one.at, LONGEST_BACKUP) < at) await rm(one.directory, { recursive: true });
  const older = await findRedundantBackups(job, target);
  // It is the remedy for whatever later backups lack, so it outlasts them.
  const lastComplete = older.find(isComplete);
  const spare = older.slice(ALWAYS_KEPT).filter((one) => one !== lastComplete);
  const beforeCopy = (file: string) => makeRoom(target, sizeOf(file), spare, roomIn);
  const { fault } = await backUpAll(job, target, { at, beforeCopy });

  const problems = fault ? [fault.message] : [];
  const left = older.filter((one) => existsSync(one));
  if (left.length < Math.min(older.length, keep - 1))
    problems.push(`only ${left.length + 1} of ${keep} backups fit on the disk that holds ${target}; ${MORE_ROOM}`);
  try {
    await recordBackup(job.data, at);
    for (const old of left.slice(keep - 1)) if (!fault || old !== lastComplete) await deleteBackup(old);
  } catch (error) {
    problems.push(errorMessageOf(error));
  }
  return problems;
}
