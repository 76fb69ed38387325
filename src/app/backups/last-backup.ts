// What a data directory remembers of its backups: the last full one, whoever made it, and the last nightly one.
import { readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { INSTANT, type Instant } from '#kernel';

export interface NightlyRecord {
  readonly at: Instant;
  readonly hasProblem: boolean;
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

export async function readLastBackupTime(data: string): Promise<Instant | undefined> {
  const [at = ''] = await readLines(join(data, 'last-backup'));
  return INSTANT.test(at) ? at : undefined;
}

export const recordNightly = (data: string, { at, hasProblem }: NightlyRecord): Promise<void> =>
  writeLines(join(data, 'last-nightly-backup'), [at, hasProblem ? 'problem' : 'ok']);

export async function readLastNightly(data: string): Promise<NightlyRecord | undefined> {
  const [at = '', outcome] = await readLines(join(data, 'last-nightly-backup'));
  return INSTANT.test(at) ? { at, hasProblem: outcome !== 'ok' } : undefined;
}
