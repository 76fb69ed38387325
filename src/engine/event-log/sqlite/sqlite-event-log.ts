// The event log in a local SQLite file.
import type { Clock } from '#kernel';
import { encodeAppend } from '../append-encoding.ts';
import { CommandAlreadyAppended, LogFileRejected, RevisionConflict } from '../errors.ts';
import { LOG_OPENED_TYPE, raisingFormatFirst } from '../event-format.ts';
import type {
  Appended,
  AppendRequest,
  CommandTrace,
  EventLog,
  Head,
  LogLocation,
  LogStatus,
  OutcomeListener,
  ReadStreamOptions,
  StoredEvent,
  Subscription,
} from '../event-log.ts';
import { createOpeningAppend, type LogOpened } from '../log-opened.ts';
import { Outcomes } from '../outcomes.ts';
import type { EventHandler } from '../tail.ts';
import { LogFile, type LogFileOptions } from './log-file.ts';
import { decodeRevision, writeAppend, type Reply } from './protocol.ts';

export interface SqliteLogOptions extends LogFileOptions {
  /** Timestamps the events. A log can only be opened with the kind of clock that it was created with. */
  readonly clock: Clock;
}

/**
 * Opens the log in a directory, or creates a new one with its first event.
 * @throws LogLocked if another process is writing to it
 * @throws LogFileRejected if it is not a log, is damaged, or has another namespace or kind of clock; it is left
 * unchanged
 * @throws LogTooNew
 * @throws LogUnavailable if a new log's first event cannot be written
 */
export async function openSqliteLog(options: SqliteLogOptions): Promise<SqliteEventLog> {
  const log = new SqliteEventLog(LogFile.open('log', options), options);
  try {
    await log.ensureOpeningEvent();
    return log;
  } catch (error) {
    await log.shutdown();
    throw error;
  }
}

export class SqliteEventLog implements EventLog {
  readonly location: LogLocation;
  readonly namespace: string;
  readonly append: EventLog['append'];
  private readonly log: LogFile;
  private readonly clock: Clock;
  private readonly outcomes = new Outcomes();

  /** Use `openSqliteLog`. */
  constructor(log: LogFile, { namespace, clock }: SqliteLogOptions) {
    this.log = log;
    this.clock = clock;
    this.namespace = namespace;
    this.location = { file: log.file };
    this.append = raisingFormatFirst(log.reader, (request) => this.write(request));
  }

  /** Writes the opening event if the log is new, then checks the kind of clock that the opening event records. */
  async ensureOpeningEvent(): Promise<void> {
    const { kind } = this.clock;
    if (this.head().position === 0) await this.write(createOpeningAppend(this.namespace, kind));
    const [first] = this.readAll(0, 1);
    if (first?.type !== LOG_OPENED_TYPE)
      throw new LogFileRejected(this.location.file, 'damaged', 'the log has no opening');
    const { clock } = first.data as LogOpened;
    if (clock !== kind)
      throw new LogFileRejected(
        this.location.file,
        'other-clock',
        `the log is kept by a ${clock} clock, not a ${kind} one`,
      );
  }

  private async write(request: AppendRequest): Promise<Appended> {
    const encoded = encodeAppend(request);
    const recordedAt = this.clock.now();
    const written = this.log.write((to) => writeAppend(to, encoded, recordedAt), [request.stream, ...encoded.touched]);
    written.then(this.outcomes.succeeded, this.outcomes.failed);
    return toAppendResult(await written, request.commandId);
  }

  /** Nothing to do, because this process is the only writer. */
  async catchUp(): Promise<void> {}

  subscribe(after: number, handler: EventHandler): Subscription {
    return this.log.tail.subscribe(after, handler);
  }

  onChange(changed: (stream?: string) => void): void {
    this.log.onChange(changed);
  }

  onOutcome(told: OutcomeListener): void {
    this.outcomes.listen(told);
  }

  status(): LogStatus {
    return this.log.status();
  }

  head(): Head {
    return this.log.reader.head();
  }

  streamHead(stream: string): { revision: number; position: number; inEffect: number | 'none' } | undefined {
    return this.log.reader.streamHead(stream);
  }

  touchedAt(stream: string): number {
    return this.log.reader.touchedAt(stream);
  }

  readStream(stream: string, options?: ReadStreamOptions): StoredEvent[] {
    return this.log.reader.readStream(stream, options);
  }

  readAll(after: number, limit?: number, proof?: 'proven'): StoredEvent[] {
    return this.log.reader.readAll(after, limit, proof);
  }

  findCommand(commandId: string): CommandTrace | undefined {
    return this.log.reader.findCommand(commandId);
  }

  positionAt(time: number): number {
    return this.log.reader.positionAt(time);
  }

  chainAt(position: number): string | undefined {
    return this.log.reader.chainAt(position);
  }

  shutdown(): Promise<void> {
    return this.log.close();
  }
}

function toAppendResult(reply: Reply, commandId: string): Appended {
  switch (reply.kind) {
    case 'appended':
      return { firstPosition: reply.first, lastPosition: reply.last, revision: reply.revision, time: reply.time };
    case 'already':
      throw new CommandAlreadyAppended(commandId);
    case 'conflict':
      throw new RevisionConflict(reply.stream, decodeRevision(reply.expected), decodeRevision(reply.actual), reply.of);
    default:
      throw new Error(`the writer answered an append with '${reply.kind}'`);
  }
}
