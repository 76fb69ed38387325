// Finds the old full backups that a new one makes redundant, and deletes them.
import { existsSync, realpathSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { join, sep } from 'node:path';
import { LogError, logFileIn, openLogReader, type LogReader } from '#event-log';
import { hasOriginalName, listDirectories } from './backup-files.ts';
import type { BackupSource } from './full-backup.ts';

/**
 * Lists the backups in `target` that a new one would contain, latest first. They are ordered by how far their history
 * goes, because a wrong clock may have dated one in the future.
 * @param onSpared told why any other one is not listed
 */
export async function findRedundantBackups(
  config: BackupSource,
  target: string,
  onSpared: (note: string) => void = () => {},
): Promise<string[]> {
  const backups = (await listDirectories(target))
    .filter((name) => name.startsWith('biolithic-'))
    .map((name) => join(target, name));
  const redundant: { readonly backup: string; readonly position: number }[] = [];
  const log = openLogReader(logFileIn(config.data));
  try {
    for (const backup of backups.toSorted().toReversed()) {
      const position = (await hasOriginalName(backup)) ? findEndIn(log, backup) : undefined;
      if (isInUse(config, backup)) onSpared(`Left alone, because the service uses it: ${backup}`);
      else if (position !== undefined) redundant.push({ backup, position });
      else onSpared(`Left alone, since it is not recognisably an earlier backup of this history: ${backup}`);
    }
  } finally {
    log.close();
  }
  return redundant.toSorted((a, b) => b.position - a.position).map(({ backup }) => backup);
}

export async function deleteBackup(backup: string): Promise<void> {
  // Renamed first, so that a half-deleted backup never passes for a whole one.
  await rename(backup, `${backup}.part`);
  await rm(`${backup}.part`, { recursive: true });
}

/** A backup is laid out like a data directory, so after a loss somebody may have started the service in it. */
const isInUse = ({ data, secrets, evidence }: BackupSource, backup: string): boolean =>
  [data, secrets, evidence].some(
    (store) => existsSync(store) && (realpathSync(store) + sep).startsWith(realpathSync(backup) + sep),
  );

/**
 * The position in the log at which a backup ends. Undefined for another community's backup, and for one with events
 * that a restore has since undone.
 */
function findEndIn(log: LogReader, backup: string): number | undefined {
  try {
    const old = openLogReader(logFileIn(backup));
    const { position, chain } = old.head();
    old.close();
    return log.chainAt(position) === chain ? position : undefined;
  } catch (error) {
    if (error instanceof LogError) return undefined;
    throw error;
  }
}
