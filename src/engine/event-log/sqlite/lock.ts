// Ensures that only one process writes a log. The lock is an exclusive transaction on a separate database, so it ends
// with the process.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { LogLocked } from '../errors.ts';
import { sqliteCode, toDiskError } from './failure.ts';

const BUSY = 5;
/** How long to wait for the lock, in ms, so that a look by `findLockHolder` does not keep a service from starting. */
const PATIENCE = 200;

const pidFileIn = (directory: string): string => join(directory, 'writer.pid');
/** Only SQLite may open this file: closing any other descriptor for it would drop this process's lock. */
const lockFileIn = (directory: string): string => join(directory, 'writer.lock');

export interface WriterLock {
  release(): void;
}

/** @throws LogLocked, naming the process that holds the lock if that is known */
export function lockDirectory(directory: string): WriterLock {
  const db = new DatabaseSync(lockFileIn(directory));
  try {
    db.exec(`PRAGMA busy_timeout = ${PATIENCE}; PRAGMA journal_mode = MEMORY; BEGIN EXCLUSIVE`);
    writeFileSync(pidFileIn(directory), `${process.pid}\n`, { mode: 0o600 });
  } catch (error) {
    db.close();
    if (sqliteCode(error) !== BUSY) throw toDiskError(directory, error);
    const pid = readPid(directory);
    throw new LogLocked(`${directory}: another process writes this log${pid === undefined ? '' : ` (pid ${pid})`}`, {
      cause: error,
    });
  }
  return { release: () => db.close() };
}

/** The id of the process that writes this directory's log now, if any. It creates no file. */
export function findLockHolder(directory: string): number | undefined {
  let db: DatabaseSync | undefined;
  try {
    db = new DatabaseSync(lockFileIn(directory), { readOnly: true });
    db.exec('PRAGMA schema_version');
    return undefined;
  } catch (error) {
    return sqliteCode(error) === BUSY ? readPid(directory) : undefined;
  } finally {
    db?.close();
  }
}

function readPid(directory: string): number | undefined {
  try {
    return Number(readFileSync(pidFileIn(directory), 'utf8')) || undefined;
  } catch {
    return undefined;
  }
}
