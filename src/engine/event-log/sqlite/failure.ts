// Interprets SQLite's error codes for the log file.
import { LogFileRejected } from '../errors.ts';

const DISK_FULL = 13;
const MESSAGE_BY_CODE: Readonly<Record<number, string>> = {
  3: 'the log file may not be accessed',
  5: 'the log file is locked by another program',
  6: 'the log file is locked by another program',
  8: 'the log file is read-only',
  10: 'the disk reports an I/O error',
  11: 'the log file is damaged',
  [DISK_FULL]: 'the disk is full',
  14: 'the log file cannot be opened',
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
