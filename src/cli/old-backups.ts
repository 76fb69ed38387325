// Deletes old full backups, but only those that a new one makes redundant.
import { realpathSync } from 'node:fs';
import { readdir, rename, rm } from 'node:fs/promises';
import { basename, dirname, join, sep } from 'node:path';
import type { Config } from '#app/config.ts';
import { LogError, logFileIn, openLogReader, type LogReader } from '#event-log';
import { hasOriginalName } from './backup-files.ts';
import { printNote } from './terminal.ts';

/** Deletes this community's older backups beside `latest`, so that `keep` remain, `latest` included. */
export async function deleteOldBackups(config: Config, latest: string, keep: number): Promise<void> {
  const target = dirname(latest);
  const older = (await readdir(target, { withFileTypes: true }))
    .filter((entry) => entry.isDirectory() && entry.name.startsWith('biolithic-') && entry.name < basename(latest))
    .map(({ name }) => join(target, name));
  const redundant: string[] = [];
  const log = openLogReader(logFileIn(latest));
  try {
    for (const backup of older.toSorted().toReversed()) {
      if (isInUse(config, backup)) printNote(`Left alone, because the service uses it: ${backup}`);
      else if ((await hasOriginalName(backup)) && isContainedIn(log, backup)) redundant.push(backup);
      else printNote(`Left alone, since it is not recognisably an earlier backup of this history: ${backup}`);
    }
  } finally {
    log.close();
  }
  for (const backup of redundant.slice(keep - 1)) {
    // Renamed first, so that a half-deleted backup never passes for a whole one.
    await rename(backup, `${backup}.part`);
    await rm(`${backup}.part`, { recursive: true });
    printNote(`Deleted ${backup}`);
  }
}

/** A backup is laid out like a data directory, so after a loss somebody may have started the service in it. */
const isInUse = ({ data, secrets, evidence }: Config, backup: string): boolean =>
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
