// Ensures that only one process writes a log. The lock is an exclusive transaction on a separate database, so it ends
// with the process.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { LogLocked } from '../errors.ts';
import { sqliteCode, toDiskError } from './failure.ts';

const BUSY = 5;

export interface WriterLock {
  release(): void;
}

/** @throws LogLocked, naming the process that holds the lock if that is known */
export function lockDirectory(directory: string): WriterLock {
  const pidFile = join(directory, 'writer.pid');
  // Only SQLite may open this file: closing any other descriptor for it would drop this process's lock.
  const db = new DatabaseSync(join(directory, 'writer.lock'));
  try {
    db.exec('PRAGMA busy_timeout = 0; PRAGMA journal_mode = MEMORY; BEGIN EXCLUSIVE');
    writeFileSync(pidFile, `${process.pid}\n`, { mode: 0o600 });
  } catch (error) {
    db.close();
    if (sqliteCode(error) !== BUSY) throw toDiskError(directory, error);
    throw new LogLocked(`${directory}: another process writes this log${describeLockHolder(pidFile)}`, {
      cause: error,
    });
  }
  return { release: () => db.close() };
}

function describeLockHolder(pidFile: string): string {
  try {
    return ` (pid ${readFileSync(pidFile, 'utf8').trim()})`;
  } catch {
    return '';
  }
}
