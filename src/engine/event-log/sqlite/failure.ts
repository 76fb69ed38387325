// Interprets SQLite's error codes for the log file.
import { statfsSync } from 'node:fs';
import { DiskFull, LogError, LogFileRejected } from '../errors.ts';

const IO_ERROR = 10;
const DISK_FULL = 13;
const CANNOT_OPEN = 14;
/** A disk with less room than this counts as full, in bytes. SQLite gives back what it could not finish writing. */
const MIN_FREE_BYTES = 1024 * 1024;
const MESSAGE_BY_CODE: Readonly<Record<number, string>> = {
  3: 'the log file may not be accessed',
  5: 'the log file is locked by another program',
  6: 'the log file is locked by another program',
  8: 'the log file is read-only',
  [IO_ERROR]: 'the disk reports an I/O error',
  11: 'the log file is damaged',
  [DISK_FULL]: 'the disk is full',
  [CANNOT_OPEN]: 'the log file cannot be opened',
  23: 'the log file may not be accessed',
  26: 'the log file is damaged',
};

/** SQLite's primary result code, or undefined if the error is not from SQLite. */
export function sqliteCode(error: unknown): number | undefined {
  // Avoid `instanceof`, because errors from built-in modules may belong to another realm.
  const code = typeof error === 'object' && error !== null && 'errcode' in error ? error.errcode : undefined;
  return typeof code === 'number' ? code & 0xff : undefined;
}

export function describeSqliteError(error: unknown): string {
  const code = sqliteCode(error);
  return code === undefined
    ? String(error)
    : `${MESSAGE_BY_CODE[code] ?? 'the log file cannot be used'} (${String(error)})`;
}

/** A full disk fails before the commit frame is written, so the transaction is known not to have committed. */
export const isDiskFull = (error: unknown): boolean => sqliteCode(error) === DISK_FULL;

/** Whether an error is due to a full disk. SQLite reports an I/O error if it is an index file that cannot grow. */
export function isOutOfSpace(error: unknown, directory: string): boolean {
  const code = typeof error === 'object' && error !== null && 'code' in error ? error.code : undefined;
  if (code === 'ENOSPC' || code === 'EDQUOT' || isDiskFull(error)) return true;
  if (![IO_ERROR, CANNOT_OPEN].includes(sqliteCode(error) ?? 0)) return false;
  try {
    const { bavail, bsize } = statfsSync(directory);
    return bavail * bsize < MIN_FREE_BYTES;
  } catch {
    return false;
  }
}

/** Converts an error of the disk that holds a directory to a LogError, and returns other errors unchanged. */
export function toDiskError(directory: string, cause: unknown): unknown {
  if (isOutOfSpace(cause, directory)) return new DiskFull(directory, { cause });
  if (sqliteCode(cause) !== IO_ERROR) return cause;
  return new LogError(`the disk that holds ${directory} reports an I/O error; check it, and any quota`, { cause });
}

export const isDamage = (error: unknown): boolean => sqliteCode(error) === 11 || sqliteCode(error) === 26;

/** Converts an error that means a damaged file to LogFileRejected. Returns undefined for other errors. */
export function toDamageError(file: string, error: unknown): LogFileRejected | undefined {
  if (error instanceof LogFileRejected) return error;
  if (isDamage(error)) return new LogFileRejected(file, 'damaged', describeSqliteError(error));
  // Avoid `instanceof`, because the error may belong to another realm.
  if (typeof error === 'object' && error !== null && 'name' in error && error.name === 'SyntaxError')
    return new LogFileRejected(file, 'damaged', 'an event is no JSON');
  return undefined;
}

export const isUnopenable = (error: unknown): boolean => [3, 14, 23].includes(sqliteCode(error) ?? 0);
