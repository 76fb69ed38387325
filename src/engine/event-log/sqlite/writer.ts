// Writes a batch of operations to the log file in one commit, and recovers after a failed commit.
import { dirname } from 'node:path';
import type { DatabaseSync } from 'node:sqlite';
import { findReplyToResend, append } from './appending.ts';
import { describeSqliteError, isDamage, isDiskFull, isOutOfSpace, sqliteCode } from './failure.ts';
import { storeFollowedRows, isLater, reachedPositionOf } from './following.ts';
import type { Operation, Reply } from './protocol.ts';
import { LogRows } from './rows.ts';
import { openForWriting } from './schema.ts';

/** Why the file cannot be written. `lasting` means that retrying will not help: it takes a restart or the operator. */
export interface Trouble {
  readonly reason: string;
  readonly lasting: boolean;
}

export class LogFileWriter {
  private readonly file: string;
  private readonly namespace: string;
  private open: { readonly db: DatabaseSync; readonly rows: LogRows } | undefined;
  private troubled: Trouble | undefined;

  /** The file must have passed its checks, and this process must hold the writer lock. */
  constructor(file: string, namespace: string) {
    this.file = file;
    this.namespace = namespace;
    this.reopen();
  }

  get trouble(): Trouble | undefined {
    return this.troubled;
  }

  /** Writes the operations in one commit, and returns their replies in the same order. */
  write(operations: readonly Operation[]): Reply[] {
    if (this.troubled || !this.open) return operations.map(() => this.unavailableReply('none'));
    const { db, rows } = this.open;
    let replies: Reply[];
    try {
      db.exec('BEGIN IMMEDIATE');
      replies = operations.map((operation) =>
        operation.kind === 'append' ? append(rows, operation) : storeFollowedRows(rows, operation),
      );
    } catch (error) {
      this.recordFailure(error);
      return operations.map(() => this.unavailableReply('none'));
    }
    try {
      db.exec('COMMIT');
      return replies;
    } catch (error) {
      this.recordFailure(error);
      if (isDiskFull(error)) return operations.map(() => this.unavailableReply('none'));
      const rows = this.recover();
      return operations.map((operation) => (rows ? checkIfWritten(rows, operation) : this.unavailableReply('unknown')));
    }
  }

  /**
   * Reopens the file and tests it with a real write. A read is not enough: frames from the failed commit could reappear
   * after a crash, until a later commit overwrites them.
   */
  recover(): LogRows | undefined {
    if (this.troubled?.lasting) return undefined;
    try {
      const { db, rows } = this.reopen();
      db.exec('BEGIN IMMEDIATE');
      rows.writeSetting('written-again', String(rows.end.position));
      db.exec('COMMIT');
      this.troubled = undefined;
      return rows;
    } catch (error) {
      this.recordFailure(error);
      return undefined;
    }
  }

  /** Checkpoints the write-ahead log if the disk allows it, then closes the file. */
  close(): void {
    if (!this.open) return;
    try {
      this.open.db.exec('PRAGMA wal_checkpoint(TRUNCATE)');
    } catch (error) {
      // The write-ahead log is durable, so the checkpoint can wait until the next start.
      if (sqliteCode(error) === undefined) throw error;
    }
    this.closeDatabase();
  }

  private reopen(): { readonly db: DatabaseSync; readonly rows: LogRows } {
    this.closeDatabase();
    const db = openForWriting(this.file);
    this.open = { db, rows: new LogRows(db, this.namespace) };
    return this.open;
  }

  private closeDatabase(): void {
    this.open?.db.close();
    this.open = undefined;
  }

  private recordFailure(error: unknown): void {
    if (sqliteCode(error) === undefined) throw error;
    const reason = isOutOfSpace(error, dirname(this.file)) ? 'the disk is full' : describeSqliteError(error);
    this.troubled = { reason, lasting: isDamage(error) };
    this.closeDatabase();
  }

  private unavailableReply(outcome: 'none' | 'unknown'): Reply {
    return { kind: 'unavailable', outcome, reason: this.troubled?.reason ?? 'the commit failed' };
  }
}

const NOT_THERE: Reply = { kind: 'unavailable', outcome: 'none', reason: 'the commit failed' };

/** After a commit of unknown outcome, checks whether the operation was written. */
function checkIfWritten(rows: LogRows, operation: Operation): Reply {
  if (operation.kind === 'append') return findReplyToResend(rows, operation) ?? NOT_THERE;
  const source = reachedPositionOf(rows);
  const wanted = operation.rows.at(-1)?.sourcePosition ?? '';
  return isLater(wanted, source) ? NOT_THERE : { kind: 'followed', last: rows.end.position, source };
}
