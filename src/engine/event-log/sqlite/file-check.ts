// Quick, read-only checks of a log file: its header before it is opened, and its first and last rows afterwards.
import { closeSync, existsSync, fstatSync, openSync, readSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import type { DatabaseSync } from 'node:sqlite';
import { LogFileRejected } from '../errors.ts';
import { findTooNew, readFormatNotice, type KnowsType } from '../event-format.ts';
import { assertChained, genesisHashOf } from './chain.ts';
import { describeSqliteError, isDamage, isOutOfSpace, isUnopenable, sqliteCode, toDiskError } from './failure.ts';
import { SqliteLogReader } from './reader.ts';
import { APPLICATION_ID, FILE_FORMAT, openForReading, type LogFileKind } from './schema.ts';

const NOT_A_DATABASE = 26;
const HEADER = 100;
const MAGIC = 'SQLite format 3\0';
/** How many of the last rows have their chain hashes checked at every start. */
const LAST_ROWS = 64;

/**
 * Checks the SQLite header. This process must not have the file open, because closing any descriptor drops its locks.
 * @returns false if there is no log file yet
 * @throws LogFileRejected
 */
export function checkHeader(file: string): boolean {
  const wal = `${file}-wal`;
  if (!existsSync(file)) {
    if (existsSync(wal))
      throw new LogFileRejected(file, 'damaged', 'the file is gone, its write-ahead log is still there');
    return false;
  }
  const { header, size } = readHeader(file);
  const begin = header.toString('latin1', 0, MAGIC.length);
  if (begin !== MAGIC.slice(0, begin.length)) throw foreignFileError(file);
  if (header.length < HEADER) throw new LogFileRejected(file, 'truncated', `the file ends after ${size} bytes`);
  assertFormat(file, header.readUInt32BE(68), header.readUInt32BE(60));
  const pageSize = header.readUInt16BE(16);
  const pages = header.readUInt32BE(28);
  const present = Math.floor(size / pageSize);
  if (present < pages && !walContainsPages(wal, pageSize, present + 1, pages)) {
    throw new LogFileRejected(file, 'truncated', `the file has ${present} of its ${pages} pages`);
  }
  return true;
}

const foreignFileError = (file: string): LogFileRejected =>
  new LogFileRejected(file, 'foreign', 'the file is not a log of this program');

function readHeader(file: string): { header: Buffer; size: number } {
  let descriptor: number;
  try {
    descriptor = openSync(file, 'r');
  } catch (cause) {
    throw new LogFileRejected(file, 'unreadable', `the file cannot be read: ${(cause as Error).message}`);
  }
  try {
    const header = Buffer.alloc(HEADER);
    return { header: header.subarray(0, readSync(descriptor, header, 0, HEADER, 0)), size: fstatSync(descriptor).size };
  } finally {
    closeSync(descriptor);
  }
}

/**
 * Whether the write-ahead log holds all the pages from `from` to `to`. A crash during a checkpoint can leave the main
 * file too short, which is harmless if it does.
 */
function walContainsPages(wal: string, pageSize: number, from: number, to: number): boolean {
  // Check the count before listing the pages, because a damaged header may claim billions.
  if (!existsSync(wal) || to - from + 1 > statSync(wal).size / pageSize) return false;
  const missing = new Set(Array.from({ length: to - from + 1 }, (_, i) => from + i));
  const descriptor = openSync(wal, 'r');
  try {
    const number = Buffer.alloc(4);
    // SQLite file format, section 4: a header of 32 bytes, then frames of 24 bytes (page number first) and a page.
    for (let at = 32; readSync(descriptor, number, 0, 4, at) === 4; at += 24 + pageSize)
      missing.delete(number.readUInt32BE(0));
  } finally {
    closeSync(descriptor);
  }
  return missing.size === 0;
}

interface Expected {
  readonly kind?: LogFileKind;
  readonly namespace?: string;
  readonly knowsType?: KnowsType | undefined;
}

/**
 * Opens a log for reading, and checks its kind, its namespace, the hashes of its first and last rows, and that this
 * version understands its events. It uses only SQLite, so the file may already be open in this process. The caller
 * closes the reader.
 * @throws LogFileRejected, LogTooNew
 */
export function openCheckedReader(file: string, expected: Expected = {}): SqliteLogReader {
  let reader: SqliteLogReader | undefined;
  try {
    assertApplicationAndVersion(file);
    reader = new SqliteLogReader(file);
    assertIdentity(reader, expected);
    assertEndsAreChained(reader);
    assertUnderstood(reader, expected);
    return reader;
  } catch (error) {
    reader?.close();
    throw toLogFileError(file, error);
  }
}

function assertApplicationAndVersion(file: string): void {
  let db: DatabaseSync | undefined;
  try {
    db = openForReading(file);
    assertFormat(file, readPragma(db, 'application_id'), readPragma(db, 'user_version'));
  } catch (error) {
    throw sqliteCode(error) === NOT_A_DATABASE ? foreignFileError(file) : error;
  } finally {
    db?.close();
  }
}

const readPragma = (db: DatabaseSync, pragma: string): number => Number(db.prepare(`PRAGMA ${pragma}`).get()?.[pragma]);

function assertFormat(file: string, application: number, format: number): void {
  if (application !== APPLICATION_ID) throw foreignFileError(file);
  if (format > FILE_FORMAT)
    throw new LogFileRejected(file, 'newer', `the file has format ${format}, this program knows ${FILE_FORMAT}`);
}

function assertIdentity({ file, kind, namespace }: SqliteLogReader, expected: Expected): void {
  if (expected.kind !== undefined && kind !== expected.kind) {
    const is = kind === 'copy' ? 'the copy of a log that a cluster orders' : 'a log, not the copy of one';
    throw new LogFileRejected(file, 'foreign', `the file is ${is}`);
  }
  if (expected.namespace !== undefined && namespace !== expected.namespace) {
    throw new LogFileRejected(
      file,
      'other-namespace',
      `the log is of namespace ${namespace}, not ${expected.namespace}`,
    );
  }
}

function assertEndsAreChained(reader: SqliteLogReader): void {
  const { position } = reader.head();
  if (position === 0) return;
  const before = Math.max(0, position - LAST_ROWS);
  assertChained(reader.file, genesisHashOf(reader.namespace), 0, reader.readRows(0, 1));
  const start = reader.chainAt(before);
  if (start === undefined) throw new LogFileRejected(reader.file, 'damaged', `position ${before} is missing`);
  assertChained(reader.file, Buffer.from(start, 'hex'), before, reader.readRows(before));
}

function assertUnderstood(reader: SqliteLogReader, { knowsType }: Expected): void {
  // The format comes first, because its notice names the version that is needed.
  for (const event of [readFormatNotice(reader), ...reader.listTypes().map((type) => ({ type }))]) {
    const tooNew = event && findTooNew(event, knowsType);
    if (tooNew) throw tooNew;
  }
}

/** Converts SQLite's errors about the file or its disk to a LogError, and returns other errors unchanged. */
export function toLogFileError(file: string, error: unknown): unknown {
  if (isDamage(error)) return new LogFileRejected(file, 'damaged', describeSqliteError(error));
  if (isUnopenable(error) && !isOutOfSpace(error, dirname(file)))
    return new LogFileRejected(file, 'unreadable', describeSqliteError(error));
  if (sqliteCode(error) === 1) return new LogFileRejected(file, 'damaged', describeSqliteError(error));
  return toDiskError(dirname(file), error);
}
