// A bounded buffer for events that a subscription has delivered but the local copy has not stored yet.
// The cluster delivers an append's events one by one, but the copy gets them together, so no reader sees half of one.
import type { AllStreamResolvedEvent, EventStoreDBClient } from '@eventstore/db-client';
import type { LogTooNew } from '../errors.ts';
import { findTooNew } from '../event-format.ts';
import { LOG_OPENED_STREAM } from '../log-opened.ts';
import type { ClusterEvent, LocalCopy } from '../sqlite/local-copy.ts';
import { assertNoRetention, assertRestoreFinished } from './history.ts';
import type { LinkTargets } from './link-targets.ts';
import { countEarlierEvents, isNewToCopy } from './namespace-start.ts';
import { isContinued, toClusterEvent, type StreamNaming } from './wire.ts';

/** With this many events buffered, the subscription must stop until the local copy has stored them. */
const MAX_BUFFERED = 20_000;
/** A write to the local copy ends with the append that brings it to this many events. */
const BATCH = 1_024;
const OVERLAP = 3;

/** A check against the cluster. Later events stay in the buffer until it has passed. */
type Check = () => Promise<void>;

const isCheck = (item: ClusterEvent | Check): item is Check => typeof item === 'function';

export class Handover {
  /** Rejects if the local copy refuses an event or a check fails. Never resolves. */
  readonly failed: Promise<never>;
  private readonly client: EventStoreDBClient;
  private readonly naming: StreamNaming;
  private readonly copy: LocalCopy;
  private readonly targets: LinkTargets;
  private readonly onNumbered: () => void;
  private readonly fail: (error: Error) => void;
  private waiting: (ClusterEvent | Check)[] = [];
  /** The events of an append whose last one is still to come. */
  private unfinished: ClusterEvent[] = [];
  /** The streams of buffered events, which the copy may not know yet. */
  private readonly begun = new Set<string>();
  private readonly running = new Set<Promise<void>>();
  private checking = false;
  private scheduled = false;
  private over = false;
  private tooNew: LogTooNew | undefined;
  /** How many items have been put in the buffer so far. `done` counts those that have been processed. */
  private taken = 0;
  private done = 0;
  /** The latest subscription checkpoint, and how many items were received before it. */
  private checkpoint: { readonly position: bigint; readonly after: number } | undefined;
  private readonly onPassed: (position: bigint) => void;

  /**
   * @param onNumbered called whenever the local copy has stored more events
   * @param onPassed called once all our events up to a checkpoint are stored
   */
  constructor(
    client: EventStoreDBClient,
    naming: StreamNaming,
    copy: LocalCopy,
    targets: LinkTargets,
    onNumbered: () => void,
    onPassed: (position: bigint) => void,
  ) {
    this.client = client;
    this.naming = naming;
    this.copy = copy;
    this.targets = targets;
    this.onNumbered = onNumbered;
    this.onPassed = onPassed;
    const { promise, reject } = Promise.withResolvers<never>();
    promise.catch(() => {});
    this.failed = promise;
    this.fail = (error) => {
      this.over = true;
      reject(error);
    };
  }

  /** Buffers an event, and returns false if the buffer is now full. @throws LogDiverged */
  bufferEvent({ event }: AllStreamResolvedEvent): boolean {
    if (!event || this.over || this.tooNew) return true;
    const changed = this.naming.streamDescribedBy(event.streamId);
    const stream = this.naming.fromClusterName(event.streamId);
    if (changed !== undefined) this.enqueue(() => assertNoRetention(this.client, this.naming, this.copy, changed));
    else if (stream !== undefined) {
      const followed = toClusterEvent(event, stream, event.position);
      // A subscription resumes after the last event of our own, so it repeats the foreign ones since.
      if ('foreign' in followed && event.position.commit <= this.copy.reachedPosition()) return true;
      if (stream === LOG_OPENED_STREAM && 'wasVoid' in followed)
        this.enqueue(() => assertRestoreFinished(this.client, this.naming));
      if (event.revision > 0n && !this.begun.has(stream) && isNewToCopy(this.copy, stream))
        this.enqueue(() => countEarlierEvents(this.client, this.naming, this.copy, stream));
      this.begun.add(stream);
      if (!('foreign' in followed)) this.targets.keep(followed);
      this.tooNew = 'foreign' in followed ? undefined : findTooNew(followed, this.copy.knowsType);
      if (this.tooNew) this.failAfterBuffered(this.tooNew);
      else this.enqueue(followed);
    }
    return this.waiting.length < MAX_BUFFERED;
  }

  /** Notes a checkpoint: the subscription has scanned everything up to this position. */
  noteCheckpoint(position: bigint): void {
    this.checkpoint = { position, after: this.taken };
    this.reportCheckpointIfReached();
  }

  /** Waits until all buffered events are stored, or until an error occurs. */
  async finish(): Promise<void> {
    while (!this.over && (this.waiting.length > 0 || this.running.size > 0)) {
      this.drainBuffer();
      await Promise.race(this.running);
    }
    this.over = true;
    this.waiting = [];
    await Promise.all(this.running);
  }

  /** The copy ends with the last whole append that this version understands, so views never see the rest. */
  private failAfterBuffered(error: Error): void {
    this.unfinished = [];
    this.enqueue(() => Promise.reject(error));
  }

  private enqueue(item: ClusterEvent | Check): void {
    this.taken++;
    if (!isCheck(item) && isContinued(item)) {
      this.unfinished.push(item);
      return;
    }
    this.waiting.push(...this.unfinished.splice(0), item);
    if (this.scheduled) return;
    this.scheduled = true;
    // Events that arrive in the same tick are written as one batch.
    setImmediate(() => {
      this.scheduled = false;
      this.drainBuffer();
    });
  }

  private drainBuffer(): void {
    while (!this.over && !this.checking && this.waiting[0] && this.running.size < OVERLAP) {
      const first = this.waiting[0];
      if (isCheck(first)) {
        if (this.running.size > 0) return;
        this.waiting.shift();
        this.checking = true;
        this.track(1, first());
      } else {
        const batch = this.takeBatch();
        this.track(batch.length, this.store(batch));
      }
    }
  }

  private async store(batch: readonly ClusterEvent[]): Promise<void> {
    await this.copy.follow(batch);
    for (const { stream } of batch) this.begun.delete(stream);
  }

  private takeBatch(): ClusterEvent[] {
    const batch: ClusterEvent[] = [];
    for (const item of this.waiting) {
      if (isCheck(item)) break;
      if (batch.push(item) >= BATCH && !isContinued(item)) break;
    }
    this.waiting.splice(0, batch.length);
    return batch;
  }

  private track(items: number, work: Promise<unknown>): void {
    const settled: Promise<void> = work.then(
      () => {
        this.running.delete(settled);
        this.checking = false;
        this.done += items;
        this.reportCheckpointIfReached();
        this.onNumbered();
        this.drainBuffer();
      },
      (error: Error) => {
        this.running.delete(settled);
        this.fail(error);
      },
    );
    this.running.add(settled);
  }

  private reportCheckpointIfReached(): void {
    if (!this.checkpoint || this.done < this.checkpoint.after) return;
    const { position } = this.checkpoint;
    this.checkpoint = undefined;
    this.onPassed(position);
  }
}
