// The event log's exports: its interface, its errors, and functions to open, verify, back up and restore it.
export { assertFits } from './append-encoding.ts';
export * from './errors.ts';
export * from './event-log.ts';
export { followSurely, type Following } from './follow-surely.ts';
export { LOG_OPENED_STREAM, LOG_OPENED_TYPE, type LogOpened } from './log-opened.ts';
export { backupLog, restoreLog, TargetExists, type RestoreOptions } from './sqlite/backup.ts';
export { lockDirectory } from './sqlite/lock.ts';
export { logFileIn } from './sqlite/log-file.ts';
export { openChecked as openLogReader } from './sqlite/file-check.ts';
export { openSqliteLog, type SqliteEventLog, type SqliteLogOptions } from './sqlite/sqlite-event-log.ts';
export { verifyLog, type Verification, type VerificationProgress } from './sqlite/verify.ts';
export { brokenGuard } from './guards.ts';
export { pastOf } from './past.ts';
export type { StoredRow } from './sqlite/chain.ts';
