// The event log's exports: its interface, its errors, and functions to open, verify, back up and restore it.
export { assertValidAppend } from './append-encoding.ts';
export * from './errors.ts';
export * from './event-log.ts';
export { followWithRetry, type Following } from './follow-with-retry.ts';
export { prepareArrays, type ArrayStatement } from './sqlite/array-statement.ts';
export { assertHasNoLog, backupLog, restoreLog, TargetExists, type RestoreOptions } from './sqlite/backup.ts';
export { toDiskError } from './sqlite/failure.ts';
export { findLockHolder, lockDirectory } from './sqlite/lock.ts';
export { logFileIn, syncToDisk } from './sqlite/log-file.ts';
export { openCheckedReader as openLogReader } from './sqlite/file-check.ts';
export { openSqliteLog, type SqliteEventLog, type SqliteLogOptions } from './sqlite/sqlite-event-log.ts';
export { verifyLog, type Verification, type VerificationProgress } from './sqlite/verify.ts';
export { findBrokenGuard } from './guards.ts';
export { readStreamHistory } from './past.ts';
export type { StoredRow } from './sqlite/chain.ts';
export { readClockKind } from './log-opened.ts';
export {
  findFirstPositionInFormat,
  FORMAT_NOTICES,
  raiseFormatNow,
  LOG_OPENED_TYPE,
  readFormatNotice,
  type FormatNotice,
} from './event-format.ts';
