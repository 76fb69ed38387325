// The time of the last full backup. Whoever makes one records it, and the service shows it to stewards.
import { readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { INSTANT, type Instant } from '#kernel';

const lastBackupFileIn = (data: string): string => join(data, 'last-backup');

export async function recordBackup(data: string, at: Instant): Promise<void> {
  const draft = `${lastBackupFileIn(data)}.${process.pid}`;
  try {
    await writeFile(draft, `${at}\n`);
    await rename(draft, lastBackupFileIn(data));
  } finally {
    await rm(draft, { force: true });
  }
}

/** An unreadable file is treated as "no backup yet", so that stewards see a warning. */
export async function readLastBackupTime(data: string): Promise<Instant | undefined> {
  const text = (await readFile(lastBackupFileIn(data), 'utf8').catch(() => '')).trim();
  return INSTANT.test(text) ? text : undefined;
}
