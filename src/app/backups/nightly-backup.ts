// One night's backup: it takes the place of the oldest, and always leaves room on the disk.
import { statfsSync, statSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { Failure } from '#cli/failure.ts';
import { logFileIn } from '#event-log';
import { after, type Instant } from '#kernel';
import type { Config } from '../config.ts';
import { listBackups } from './backup-files.ts';
import { assertComplete, backUpAll, type BackupSource } from './full-backup.ts';
import { recordBackup } from './last-backup.ts';
import { deleteBackup, findRedundantBackups } from './old-backups.ts';

export type NightlyJob = BackupSource & Pick<Config, 'backups' | 'keepBackups'> & { readonly at: Instant };

/** What stays free for the service and the rest of the machine: this many bytes, or a tenth of a smaller disk. */
const RESERVE = 1024 ** 3;
/** No backup takes this long, so an unfinished one that is older was interrupted. */
const LONGEST_BACKUP = { hours: 12 };

/** How many bytes backups may still take. Negative once the reserve is touched. */
function measureRoom(directory: string): number {
  const { bavail, blocks, bsize } = statfsSync(directory);
  return bavail * bsize - Math.min(RESERVE, (blocks * bsize) / 10);
}

/** A log's latest events are in its write-ahead file. */
const sizeOf = (file: string): number =>
  [file, `${file}-wal`].reduce((sum, one) => sum + (statSync(one, { throwIfNoEntry: false })?.size ?? 0), 0);

/** @throws Failure NoRoom, and the errors of `backUpAll` and `assertComplete` */
export async function backUpForTheNight(job: NightlyJob, roomIn = measureRoom): Promise<void> {
  const { backups: target, at } = job;
  for (const one of await listBackups(target))
    if (!one.isFinished && after(one.at, LONGEST_BACKUP) < at) await rm(one.directory, { recursive: true });
  const beforeCopy = (file: string): void => {
    if (roomIn(target) < sizeOf(file))
      throw new Failure(
        'NoRoom',
        `a backup would leave too little room on the disk that holds ${target}; free some space, or name another disk with --backups`,
      );
  };
  const backup = await backUpAll(job, target, { at, beforeCopy });
  await recordBackup(job.data, at);
  assertComplete(backup, job);

  // Old backups go only after a complete new one. So keep fewer now if tomorrow's, which may be larger, would not fit.
  const needed = 2 * sizeOf(logFileIn(job.data));
  const older = await findRedundantBackups(job, backup.directory);
  for (const [index, oldest] of older.toReversed().entries())
    if (older.length - index >= job.keepBackups || roomIn(target) < needed) await deleteBackup(oldest);
}
