// Finds the old full backups that a new one makes redundant, and deletes them.
import { realpathSync } from 'node:fs';
import { readdir, rename, rm } from 'node:fs/promises';
import { basename, dirname, join, sep } from 'node:path';
import { LogError, logFileIn, openLogReader, type LogReader } from '#event-log';
import { hasOriginalName } from './backup-files.ts';
import type { BackupSource } from './full-backup.ts';

/**
 * Lists this community's older backups beside `latest`, newest first.
 * @param onSpared told why any other one is not listed
 */
export async function findRedundantBackups(
  config: BackupSource,
  latest: string,
  onSpared: (note: string) => void = () => {},
): Promise<string[]> {
  const target = dirname(latest);
  const older = (await readdir(target, { withFileTypes: true }))
    .filter((entry) => entry.isDirectory() && entry.name.startsWith('biolithic-') && entry.name < basename(latest))
    .map(({ name }) => join(target, name));
  const redundant: string[] = [];
  const log = openLogReader(logFileIn(latest));
  try {
    for (const backup of older.toSorted().toReversed()) {
      if (isInUse(config, backup)) onSpared(`Left alone, because the service uses it: ${backup}`);
      else if ((await hasOriginalName(backup)) && isContainedIn(log, backup)) redundant.push(backup);
      else onSpared(`Left alone, since it is not recognisably an earlier backup of this history: ${backup}`);
    }
  } finally {
    log.close();
  }
  return redundant;
}

export async function deleteBackup(backup: string): Promise<void> {
  // Renamed first, so that a half-deleted backup never passes for a whole one.
  await rename(backup, `${backup}.part`);
  await rm(`${backup}.part`, { recursive: true });
}

/** A backup is laid out like a data directory, so after a loss somebody may have started the service in it. */
const isInUse = ({ data, secrets, evidence }: BackupSource, backup: string): boolean =>
  [data, secrets, evidence].some((store) => (realpathSync(store) + sep).startsWith(realpathSync(backup) + sep));

/** The chain tells another community's backup from ours, and also one with events that a restore has since undone. */
function isContainedIn(log: LogReader, backup: string): boolean {
  try {
    const old = openLogReader(logFileIn(backup));
    const { position, chain } = old.head();
    old.close();
    return log.chainAt(position) === chain;
  } catch (error) {
    if (error instanceof LogError) return false;
    throw error;
  }
}
