// Restores a backup into a namespace, and verifies the result by reading it back as a replica would.
// Appends are sent one at a time and in order, so the cluster always holds a prefix of the backup and a restore can
// resume. Replicas refuse a restored namespace until its `restored` stream says that it was verified.
import type { EventStoreDBClient } from '@eventstore/db-client';
import { randomUUID } from 'node:crypto';
import { systemClock } from '#kernel';
import { LogDiverged, LogFileRejected, LogUnavailable, NamespaceTaken } from '../errors.ts';
import { readClockKind } from '../log-opened.ts';
import { restoreThroughDraft, type RestoreOptions } from '../sqlite/backup.ts';
import type { ChainedRow } from '../sqlite/chain.ts';
import { openCheckedReader } from '../sqlite/file-check.ts';
import { openLocalCopy, type ClusterEvent, type LocalCopy } from '../sqlite/local-copy.ts';
import type { SqliteLogReader } from '../sqlite/reader.ts';
import { verifyLog, type Verification, type VerificationProgress } from '../sqlite/verify.ts';
import { AppendStream, type StreamedAppend } from './append-stream.ts';
import { Appender, skipOver, type SendResult } from './appender.ts';
import { describeClientError } from './client-errors.ts';
import { connect, disconnect } from './connection.ts';
import { isRestoreFinished, assertNoRetention } from './history.ts';
import { readAllInPages } from './reads.ts';
import { toClusterEvent, StreamNaming, toRestoredEvent } from './wire.ts';

/** How long to retry one append, in ms. A cluster replaces a hung leader in less time. */
const APPEND_TIMEOUT_MS = 30_000;
/** Rows read from the backup at once. */
const PAGE = 500;

export interface ClusterRestoreOptions extends RestoreOptions {
  /**
   * Called when a step starts, with the position that the step resumes after. Returns the progress callback for that
   * step.
   */
  readonly onStep?: (step: 'writing' | 'comparing', from: number) => (progress: VerificationProgress) => void;
}

export interface ClusterRestore extends Verification {
  /** Events that this run wrote. */
  readonly written: number;
  /** How many events the namespace holds. This exceeds the backup's if the cluster has had appends since. */
  readonly held: number;
}

/**
 * Restores a backup's log into its namespace, and creates a local copy in a data directory that has no log. Safe to run
 * again after an interruption. A namespace that already has the backup's whole history is left unchanged.
 * @throws NamespaceTaken, LogUnavailable, TargetExists, LogLocked, LogFileRejected, or LogDiverged if the result
 * differs from the backup
 */
export function restoreToCluster(
  from: string,
  directory: string,
  connectionString: string,
  options: ClusterRestoreOptions = {},
): Promise<ClusterRestore> {
  return restoreThroughDraft(directory, from, options, async (draft, prepare) => {
    const verified = await verifyLog(from, options.onProgress);
    const client = connect(connectionString);
    let backup: SqliteLogReader | undefined;
    let copy: LocalCopy | undefined;
    try {
      backup = openCheckedReader(from);
      assertRealClock(backup);
      copy = await openLocalCopy({ directory: draft, namespace: backup.namespace });
      const written = await new Restore(client, backup, copy, options.onStep).run(prepare);
      return { ...verified, written, held: copy.reader.head().position };
    } finally {
      backup?.close();
      await copy?.shutdown();
      await disconnect(client);
    }
  });
}

/** A simulated clock needs a new log on a cluster, so this one would only use up the namespace. */
function assertRealClock(backup: SqliteLogReader): void {
  if (readClockKind(backup) !== 'simulated') return;
  throw new LogFileRejected(
    backup.file,
    'other-clock',
    'this log has a simulated clock, as the example and trials do, so no service could start on it in a cluster. The cluster is unchanged. To restore it to a local log, leave out --event-log',
  );
}

class Restore {
  private readonly client: EventStoreDBClient;
  private readonly backup: SqliteLogReader;
  private readonly copy: LocalCopy;
  private readonly onStep: ClusterRestoreOptions['onStep'];
  private readonly naming: StreamNaming;
  private readonly appender: Appender;
  private readonly total: number;
  /** Position in $all up to which the cluster has been read. */
  private seen: string | undefined;
  /** Whether the namespace begins with a restored event. */
  private isRestored = false;

  constructor(client: EventStoreDBClient, backup: SqliteLogReader, copy: LocalCopy, onStep: Restore['onStep']) {
    this.client = client;
    this.backup = backup;
    this.copy = copy;
    this.onStep = onStep;
    this.naming = new StreamNaming(backup.namespace);
    this.appender = new Appender(client, new AppendStream(client), this.naming, systemClock);
    this.total = backup.head().position;
  }

  /** @returns how many events it wrote */
  async run(prepare: NonNullable<RestoreOptions['prepare']>): Promise<number> {
    const held = await this.copyAndCompare(() => this.namespaceTakenError('holds another history than the backup'));
    const isFinished = await isRestoreFinished(this.client, this.naming).catch(throwUnreadable);
    const isOpen = !isFinished && (held === 0 || this.isRestored);
    if (!isOpen && held < this.total)
      throw this.namespaceTakenError(`is in use, and ends at event ${held} of the backup's ${this.total}`);
    if (isOpen && held > this.total)
      throw new NamespaceTaken(
        `namespace ${this.naming.namespace} is partly filled from a later backup; restore that one`,
      );
    await prepare(!isOpen);
    if (!isOpen) return 0;
    await this.writeRemainingEvents(held);
    await this.verifyAndMarkFinished();
    return this.total - held;
  }

  private async writeRemainingEvents(held: number): Promise<void> {
    const onProgress = held < this.total ? this.onStep?.('writing', held) : undefined;
    for (const rows of groupIntoAppends(this.backup, held)) {
      const { stream, revision, position } = rows[0]!;
      const expected = skipOver(revision === 0 ? 'none' : revision - 1, this.copy.countSkipped(stream));
      const sent = await this.send({
        stream: this.naming.toClusterName(stream),
        expected,
        events: rows.map(toRestoredEvent),
      });
      if (sent.kind !== 'written')
        throw this.namespaceTakenError(`has a stream ${stream} that was deleted or written by somebody else`);
      // Every log's first event has the same id, so the cluster also reports "written" if a service or another restore
      // got there first.
      if (position === 1)
        await this.copyAndCompare(() => this.namespaceTakenError('was opened by somebody else just now'));
      onProgress?.({ position: position + rows.length - 1, of: this.total });
    }
  }

  private async verifyAndMarkFinished(): Promise<void> {
    const divergedError = (): Error =>
      new LogDiverged('what was read back from the cluster differs from the backup, so no service will start on it');
    const held = await this.copyAndCompare(divergedError);
    if (held < this.total)
      throw restoreInterruptedError(`the cluster shows only ${held} of ${this.total} events so far`);
    const data = JSON.stringify({ position: this.total, chain: this.backup.head().chain });
    const events = [{ id: randomUUID(), type: 'restore-finished', data, metadata: '{}' }];
    const sent = await this.send({ stream: this.naming.restored, expected: 'none', events });
    // A conflict means that another run of this restore has finished first.
    if (sent.kind === 'deleted') throw this.namespaceTakenError(`has a deleted stream ${this.naming.restored}`);
  }

  /**
   * Copies the namespace's new events into the local copy, and checks that the copy's hash chain still matches the
   * backup's.
   * @returns the copy's last position
   */
  private async copyAndCompare(differs: () => Error): Promise<number> {
    let { position } = this.copy.reader.head();
    const onProgress = this.onStep?.('comparing', position);
    for await (const { events, changed } of this.readNewEvents()) {
      if (events.length > 0) position = (await this.copy.follow(events)).lastPosition;
      for (const stream of changed)
        await assertNoRetention(this.client, this.naming, this.copy, stream).catch(throwUnreadable);
      const common = Math.min(position, this.total);
      if (this.copy.reader.chainAt(common) !== this.backup.chainAt(common)) throw differs();
      onProgress?.({ position: common, of: this.total });
    }
    return position;
  }

  /** Reads the namespace's new events, and the names of its streams whose settings have changed. */
  private async *readNewEvents(): AsyncGenerator<{ events: ClusterEvent[]; changed: string[] }> {
    try {
      for await (const page of readAllInPages(this.client, this.seen)) {
        const events: ClusterEvent[] = [];
        const changed: string[] = [];
        for (const { event } of page) {
          if (!event?.position) continue;
          this.seen = event.position.commit.toString();
          const described = this.naming.streamDescribedBy(event.streamId);
          if (described !== undefined) changed.push(described);
          const stream = this.naming.fromClusterName(event.streamId);
          if (stream !== undefined) events.push(toClusterEvent(event, stream, event.position));
        }
        this.isRestored ||= events.some((event) => 'wasVoid' in event);
        yield { events, changed };
      }
    } catch (error) {
      throwUnreadable(error);
    }
  }

  private send(append: StreamedAppend): Promise<SendResult> {
    return this.appender.sendEvents(append, systemClock.monotonic() + APPEND_TIMEOUT_MS).catch((error: unknown) => {
      throw error instanceof LogUnavailable ? restoreInterruptedError(error.message, error) : error;
    });
  }

  private namespaceTakenError(how: string): NamespaceTaken {
    const { namespace } = this.naming;
    return new NamespaceTaken(
      `namespace ${namespace} ${how}; a log keeps its namespace, so restore to a cluster where ${namespace} is unused`,
    );
  }
}

const restoreInterruptedError = (why: string, cause?: unknown): LogUnavailable =>
  new LogUnavailable(`${why}. Run the same restore again, and it goes on where it stopped`, 'unknown', { cause });

function throwUnreadable(error: unknown): never {
  throw error instanceof LogDiverged
    ? error
    : restoreInterruptedError(`the cluster cannot be read: ${describeClientError(error)}`, error);
}

/**
 * Groups the backup's rows after position `after` into their original appends. Each group then fits the cluster's size
 * limit. An interrupted append is also resent unchanged, so the cluster recognises it as a resend.
 */
function* groupIntoAppends(backup: SqliteLogReader, after: number): Generator<ChainedRow[]> {
  let append: ChainedRow[] = [];
  for (let page = backup.readRows(after, PAGE); page.length > 0; page = backup.readRows(page.at(-1)!.position, PAGE)) {
    for (const row of page) {
      const last = append.at(-1);
      if (last && (row.index !== last.index + 1 || row.stream !== last.stream || row.commandId !== last.commandId)) {
        yield append;
        append = [];
      }
      append.push(row);
    }
  }
  if (append.length > 0) yield append;
}
