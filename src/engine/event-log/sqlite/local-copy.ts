// The local copy of a cluster's log. It assigns positions to incoming events, and works out which ones are void.
import { LogDiverged, LogUnavailable } from '../errors.ts';
import type { KnowsType } from '../event-format.ts';
import type {
  EventMetadata,
  Guard,
  LogLocation,
  LogReader,
  LogStatus,
  StoredEvent,
  Subscription,
} from '../event-log.ts';
import type { EventHandler } from '../tail.ts';
import { LogFile, type LogFileOptions } from './log-file.ts';
import { countSkipped, isLater, reachedPositionOf } from './following.ts';
import { writeFollow, type ForeignEvent, type Reply } from './protocol.ts';

/** An event as received from the cluster. */
export interface FollowedEvent {
  /** The stream's name, without the namespace prefix. */
  readonly stream: string;
  /** The revision in the cluster, which counts foreign events too. */
  readonly revision: number;
  /** The event type's versioned name, as it is stored. */
  readonly type: string;
  readonly data: unknown;
  readonly metadata: EventMetadata;
  readonly commandId: string;
  readonly attempt: number;
  readonly index: number;
  readonly eventId: string;
  /** When the cluster accepted the event, in ms. */
  readonly recordedAt: number;
  /** The append's guards. Only those on the event with index 0 are used. */
  readonly guards: readonly Guard[];
  /** The event's position in the cluster, as a decimal string. Strictly increasing. */
  readonly sourcePosition: string;
  /**
   * Whether the event was void in the backup that it was restored from. This cannot be worked out again, because
   * backups do not keep guards. Absent on other events.
   */
  readonly wasVoid?: boolean;
}

export type ClusterEvent = FollowedEvent | ForeignEvent;

/** An append's positions in the local copy, and whether it is void. */
interface Verdict {
  readonly stream: string;
  readonly firstPosition: number;
  readonly lastPosition: number;
  /** Revision of the append's last event. */
  readonly revision: number;
  /** The log time of the append's last event, in ms. */
  readonly time: number;
  /** A void append keeps its positions but has no effect. The command must be decided again as a new attempt. */
  readonly void: boolean;
}

export interface LocalCopyOptions extends LogFileOptions {
  /** Called for each foreign event that the copy skips. */
  readonly onSkipped?: (event: ForeignEvent) => void;
}

/**
 * A file in the same format as a local log, filled from the cluster. `reader.head().position` is 0 until the first
 * event arrives.
 */
export interface LocalCopy {
  readonly location: LogLocation;
  readonly namespace: string;
  readonly reader: LogReader;
  readonly knowsType: KnowsType | undefined;
  /** The cluster position of the last stored event, which survives restarts. undefined for a new copy. */
  sourcePosition(): string | undefined;
  /** The cluster position of the last event that was stored or skipped, or -1. */
  reachedPosition(): bigint;
  /** How many foreign events the stream has in the cluster. */
  countSkipped(stream: string): number;
  /**
   * Stores events in order, and resolves once they are durable and readable. Events at or before `sourcePosition()` are
   * skipped, so repeats are harmless. Calls may overlap and run in order; if one fails, the later ones fail too. How
   * events are batched never affects which are void.
   * @throws LogDiverged if a revision is missing or repeated, or the first event does not open this namespace's log
   * @throws LogUnavailable if the copy cannot be written now; resend everything after `sourcePosition()`
   */
  follow(events: readonly ClusterEvent[]): Promise<{ readonly lastPosition: number }>;
  /**
   * Waits until all `count` events of an append are stored. They may be stored already. If the append was stored twice,
   * the first one is reported.
   * After `cancel`, the promise never settles. After `shutdown`, it rejects with LogUnavailable ('unknown').
   */
  whenNumbered(
    commandId: string,
    attempt: number,
    count: number,
  ): { readonly verdict: Promise<Verdict>; cancel(): void };
  /** See EventLog.subscribe. */
  subscribe(after: number, handler: (events: readonly StoredEvent[]) => void | Promise<void>): Subscription;
  /** See EventLog.onChange. */
  onChange(changed: (stream?: string) => void): void;
  /** `lag` is always 0 here, because only the follower can measure it. */
  status(): LogStatus;
  /** Finishes the pending writes, then closes. Idempotent. */
  shutdown(): Promise<void>;
}

/** @throws LogLocked, LogFileRejected, LogTooNew */
export async function openLocalCopy(options: LocalCopyOptions): Promise<LocalCopy> {
  return new SqliteLocalCopy(LogFile.open('copy', options), options);
}

interface Waiting {
  readonly commandId: string;
  readonly attempt: number;
  readonly count: number;
  readonly resolve: (verdict: Verdict) => void;
  readonly reject: (error: Error) => void;
}

class SqliteLocalCopy implements LocalCopy {
  readonly location: LogLocation;
  readonly namespace: string;
  readonly reader: LogReader;
  readonly knowsType: KnowsType | undefined;
  private readonly log: LogFile;
  private readonly waiting = new Map<string, Set<Waiting>>();
  private readonly onSkipped: LocalCopyOptions['onSkipped'];
  private reached: string;
  /** The cluster position of the last event sent to the writer, or '' if there is none. */
  private handed: string;
  private diverged: string | undefined;
  private closed = false;

  constructor(log: LogFile, { namespace, knowsType, onSkipped }: LocalCopyOptions) {
    this.log = log;
    this.namespace = namespace;
    this.location = { file: log.file };
    this.reader = log.reader;
    this.knowsType = knowsType;
    this.onSkipped = onSkipped;
    this.reached = reachedPositionOf(log.reader);
    this.handed = this.reached;
  }

  sourcePosition(): string | undefined {
    return this.log.reader.readSetting('source-position');
  }

  reachedPosition(): bigint {
    return BigInt(this.reached || -1);
  }

  countSkipped(stream: string): number {
    return countSkipped(this.log.reader, stream);
  }

  async follow(events: readonly ClusterEvent[]): Promise<{ readonly lastPosition: number }> {
    if (this.diverged !== undefined) throw new LogDiverged(this.diverged);
    const rows = events.map((event) =>
      'foreign' in event
        ? event
        : { ...event, data: JSON.stringify(event.data), metadata: JSON.stringify(event.metadata) },
    );
    const reply = await this.sendToWriter(
      rows,
      events.flatMap((event) => ('foreign' in event ? [] : [event.stream, ...(event.metadata.touches ?? [])])),
    );
    if (reply.kind === 'diverged') {
      this.diverged = reply.reason;
      throw new LogDiverged(reply.reason);
    }
    if (reply.kind !== 'followed') throw new Error(`the writer answered followed events with '${reply.kind}'`);
    this.reached = reply.source;
    for (const event of events) {
      if ('foreign' in event) this.onSkipped?.(event);
      else if (this.waiting.size > 0)
        this.resolveWaiters(attemptKeyOf(event.commandId, event.attempt), event.index + 1);
    }
    return { lastPosition: reply.last };
  }

  private async sendToWriter(rows: Parameters<typeof writeFollow>[2], streams: readonly string[]): Promise<Reply> {
    const first = rows[0]?.sourcePosition ?? this.handed;
    const last = rows.at(-1)?.sourcePosition ?? this.handed;
    // A batch that repeats earlier events cannot leave a gap, so it need not depend on writes that are still in flight.
    const after = isLater(this.handed, first) ? this.reached : this.handed;
    if (isLater(last, this.handed)) this.handed = last;
    try {
      return await this.log.write((to) => writeFollow(to, after, rows), streams);
    } catch (error) {
      this.handed = this.reached;
      throw error;
    }
  }

  whenNumbered(
    commandId: string,
    attempt: number,
    count: number,
  ): { readonly verdict: Promise<Verdict>; cancel(): void } {
    const key = attemptKeyOf(commandId, attempt);
    let cancel = (): void => {};
    const verdict = new Promise<Verdict>((resolve, reject) => {
      if (this.closed) return reject(logClosedError());
      const waiting = { commandId, attempt, count, resolve, reject };
      const others = this.waiting.get(key) ?? new Set();
      this.waiting.set(key, others.add(waiting));
      cancel = () => this.removeWaiter(key, waiting);
      this.resolveWaiters(key);
    });
    return { verdict, cancel };
  }

  subscribe(after: number, handler: EventHandler): Subscription {
    return this.log.tail.subscribe(after, handler);
  }

  onChange(changed: (stream?: string) => void): void {
    this.log.onChange(changed);
  }

  status(): LogStatus {
    return this.diverged === undefined ? this.log.status() : { state: 'diverged', reason: this.diverged, lag: 0 };
  }

  async shutdown(): Promise<void> {
    this.closed = true;
    await this.log.close();
    for (const waiters of this.waiting.values()) for (const { reject } of waiters) reject(logClosedError());
    this.waiting.clear();
  }

  /**
   * Resolves the callers that are waiting for this append, if all its events are stored.
   * @param reached how many of the append's events have arrived so far, if known
   */
  private resolveWaiters(key: string, reached?: number): void {
    for (const waiting of this.waiting.get(key) ?? []) {
      if (reached !== undefined && reached !== waiting.count) continue;
      const verdict = this.verdictOf(waiting);
      if (!verdict) continue;
      this.removeWaiter(key, waiting);
      waiting.resolve(verdict);
    }
  }

  private removeWaiter(key: string, waiting: Waiting): void {
    const others = this.waiting.get(key);
    if (others?.delete(waiting) && others.size === 0) this.waiting.delete(key);
  }

  /** Returns undefined until all the append's events are stored. */
  private verdictOf({ commandId, attempt, count }: Waiting): Verdict | undefined {
    const events = this.reader.findCommand(commandId)?.events.filter((event) => event.attempt === attempt) ?? [];
    const first = events[0];
    const last = events[count - 1];
    if (!first || !last) return undefined;
    const { position: lastPosition, revision, time, void: isVoid } = last;
    return { stream: first.stream, firstPosition: first.position, lastPosition, revision, time, void: isVoid };
  }
}

const logClosedError = (): LogUnavailable => new LogUnavailable('the log is closed', 'unknown');

const attemptKeyOf = (commandId: string, attempt: number): string => `${commandId}/${attempt}`;
