// A log file opened by its single writer: handles locking, creation, reads, writes, subscriptions and background
// verification.
import { closeSync, existsSync, fsyncSync, mkdirSync, openSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { errorMessageOf, moduleUrlOf } from '#kernel';
import { LogUnavailable, RestoreUnfinished } from '../errors.ts';
import type { KnowsType } from '../event-format.ts';
import type { LogStatus } from '../event-log.ts';
import { Tail } from '../tail.ts';
import { checkHeader, openCheckedReader } from './file-check.ts';
import { lockDirectory, type WriterLock } from './lock.ts';
import type { SqliteLogReader } from './reader.ts';
import type { Reply } from './protocol.ts';
import { createTables, type LogFileKind } from './schema.ts';
import { WriterThread } from './writer-thread.ts';

export interface LogFileOptions {
  /** Created (0700) if it is missing. */
  readonly directory: string;
  readonly namespace: string;
  /** If given, a log with any other type of event is refused. */
  readonly knowsType?: KnowsType;
  /** Called after each commit, with the number of appends in it. */
  readonly onCommit?: (size: number) => void;
  /** Called once the background check has read the whole file and found no damage. */
  readonly onChecked?: () => void;
}

/** Delay the full check of the file until the service has started. */
const CHECK_AFTER_MS = 1_000;

/** The log file of a data directory. */
export const logFileIn = (directory: string): string => join(directory, 'log.sqlite');

/** The draft directory for a restore. It exists only while a restore is unfinished. */
export const restoreDraftIn = (directory: string): string => join(directory, 'restoring');

export class LogFile {
  readonly file: string;
  readonly reader: SqliteLogReader;
  readonly tail: Tail;
  private readonly lock: WriterLock;
  private readonly watching: ((stream?: string) => void)[] = [];
  private readonly writer: WriterThread;
  private readonly checkLater: NodeJS.Timeout;
  private checker: Worker | undefined;
  private damage: string | undefined;
  private hasJustLooked = false;
  private closing: Promise<void> | undefined;

  private constructor(file: string, lock: WriterLock, reader: SqliteLogReader, options: LogFileOptions) {
    this.file = file;
    this.lock = lock;
    this.reader = reader;
    reader.onDamage = (reason) => {
      this.damage ??= reason;
    };
    this.tail = new Tail(reader);
    this.writer = new WriterThread(file, options.namespace, {
      committed: (size) => {
        this.tail.announce();
        options.onCommit?.(size);
      },
      // A failed commit may have been written after all, so any stream may have changed.
      recovered: () => this.notifyChanged([undefined]),
    });
    this.checkLater = setTimeout(() => {
      this.checker = this.startBackgroundCheck(options.onChecked);
    }, CHECK_AFTER_MS).unref();
  }

  /** @throws LogLocked, LogFileRejected, LogTooNew, RestoreUnfinished */
  static open(kind: LogFileKind, options: LogFileOptions): LogFile {
    const { directory, namespace, knowsType } = options;
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    const lock = lockDirectory(directory);
    try {
      const file = logFileIn(directory);
      if (!checkHeader(file)) {
        if (existsSync(restoreDraftIn(directory))) throw new RestoreUnfinished(directory);
        createFile(file, namespace, kind);
      }
      return new LogFile(file, lock, openCheckedReader(file, { kind, namespace, knowsType }), options);
    } catch (error) {
      lock.release();
      throw error;
    }
  }

  /** See EventLog.onChange. */
  onChange(changed: (stream?: string) => void): void {
    this.watching.push(changed);
  }

  /** Sends one operation to the writer thread, then reports `streams` as changed. @throws LogUnavailable */
  async write(operation: (to: unknown[]) => void, streams: readonly string[]): Promise<Reply> {
    if (this.damage !== undefined) throw new LogUnavailable(this.damage, 'none');
    const reply = await this.writer.send(operation).finally(() => this.notifyChanged(streams));
    if (reply.kind === 'unavailable') throw new LogUnavailable(reply.reason, reply.outcome);
    return reply;
  }

  status(): LogStatus {
    this.lookForFile();
    if (this.damage !== undefined) return { state: 'unavailable', reason: this.damage, lag: 0 };
    return { ...this.writer.state, lag: 0 };
  }

  /** Finishes the pending writes, then closes. Idempotent. */
  close(): Promise<void> {
    this.closing ??= this.stopThreadsAndClose();
    return this.closing;
  }

  /**
   * A deleted file can still be written, but in vain. Every request checks for that, so the result is reused for a turn
   * of the event loop.
   */
  private lookForFile(): void {
    if (this.hasJustLooked) return;
    this.hasJustLooked = true;
    setImmediate(() => (this.hasJustLooked = false));
    if (!existsSync(this.file)) this.damage ??= 'the log file is gone; stop the service, and restore a backup';
  }

  private notifyChanged(streams: readonly (string | undefined)[]): void {
    for (const stream of streams) for (const changed of this.watching) changed(stream);
  }

  private async stopThreadsAndClose(): Promise<void> {
    clearTimeout(this.checkLater);
    const { checker } = this;
    const checked = checker && new Promise((resolve) => checker.once('exit', resolve));
    checker?.postMessage('stop');
    await this.writer.finish();
    this.tail.close();
    await checked;
    this.reader.close();
    // Close the writer last, because only it can remove the write-ahead log.
    await this.writer.close();
    this.lock.release();
  }

  private startBackgroundCheck(onChecked?: () => void): Worker {
    const checker = new Worker(moduleUrlOf('./check-worker', import.meta.url), {
      workerData: { file: this.file },
    });
    checker.on('message', (reason: string) => {
      this.damage = reason;
    });
    checker.on('error', (error) => {
      this.damage = `the check of the log failed: ${errorMessageOf(error)}`;
    });
    checker.once('exit', () => {
      this.checker = undefined;
      if (this.damage === undefined && !this.closing) onChecked?.();
    });
    return checker;
  }
}

/** Builds the file under a temporary name, so that a crash cannot leave a half-made log. */
function createFile(file: string, namespace: string, kind: LogFileKind): void {
  const making = `${file}.new`;
  for (const leftover of [making, `${making}-journal`, `${making}-wal`, `${making}-shm`])
    rmSync(leftover, { force: true });
  closeSync(openSync(making, 'wx', 0o600));
  createTables(making, namespace, kind);
  renameDurably(making, file);
}

/** Durably renames a finished file. The new name must not be in use. */
export function renameDurably(from: string, to: string): void {
  if (existsSync(to)) throw new Error(`${to} exists already`);
  syncToDisk(from);
  renameSync(from, to);
  syncToDisk(dirname(to));
}

export function syncToDisk(path: string): void {
  const descriptor = openSync(path, 'r');
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}
