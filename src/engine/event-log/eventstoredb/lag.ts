// Measures how far the local copy may lag: the time since it was last known to hold everything in the cluster.
import type { AllStreamResolvedEvent, EventStoreDBClient } from '@eventstore/db-client';
import type { Clock } from '#kernel';
import { LogUnavailable } from '../errors.ts';
import type { LocalCopy } from '../sqlite/local-copy.ts';
import { describeRefusal } from './client-errors.ts';
import { collectEvents } from './connection.ts';
import type { Follower } from './follower.ts';
import { BACKWARDS, END, type StreamNaming } from './wire.ts';

/** How often to poll the cluster's last position, in ms. */
const INTERVAL = 500;
/** The timeout for a poll, in ms. */
const CHECK_TIMEOUT = 3_000;
/**
 * How many recent events to search for one of ours when other applications share the cluster. This is more than a
 * filtered subscription skips between two checkpoints.
 */
const BACK = 64;
/** A subscription that is behind the cluster and does not advance for this long is restarted, in ms. */
const STALLED = 5_000;

/** The cluster's last position at one moment. */
export interface HeadSample {
  /** The monotonic time just before the poll. */
  readonly at: number;
  /** The position of the last event in $all. */
  readonly end: bigint;
  readonly reached: () => boolean;
}

export class Lag {
  /** Why the cluster refused the last poll, if it did. Calls that are already open outlive a changed password. */
  refusal: string | undefined;
  private readonly client: EventStoreDBClient;
  private readonly naming: StreamNaming;
  private readonly copy: LocalCopy;
  private readonly follower: Follower;
  private readonly clock: Clock;
  private readonly onConfirmed: () => void;
  private readonly openedAt: number;
  private confirmedAt: number | undefined;
  private confirmedEnd: bigint | undefined;
  private awaited: HeadSample | undefined;
  /** The follower's progress at the last poll, and the monotonic time at which it was first seen there. */
  private advanced = { to: -1n, at: 0 };
  private timer: NodeJS.Timeout | undefined;
  private looking: Promise<void> = Promise.resolve();
  private stopped = false;
  private seeing: Promise<unknown> = Promise.resolve();
  private next: Promise<HeadSample> | undefined;

  /** @param onConfirmed called whenever the local copy reaches a polled position */
  constructor(
    client: EventStoreDBClient,
    naming: StreamNaming,
    copy: LocalCopy,
    follower: Follower,
    clock: Clock,
    onConfirmed: () => void,
  ) {
    this.client = client;
    this.naming = naming;
    this.copy = copy;
    this.follower = follower;
    this.clock = clock;
    this.onConfirmed = onConfirmed;
    this.openedAt = clock.monotonic();
  }

  start(): void {
    this.looking = this.poll();
  }

  async stop(): Promise<void> {
    this.stopped = true;
    clearTimeout(this.timer);
    await this.looking;
  }

  /** Whether the local copy has caught up with the cluster at least once since it was opened. */
  get caughtUp(): boolean {
    return this.confirmedAt !== undefined;
  }

  /**
   * The lag in ms: the copy holds everything that the log held this long ago. Until it first catches up, this is the
   * age of its last event.
   */
  get age(): number {
    if (this.confirmedAt !== undefined) return Math.max(0, this.clock.monotonic() - this.confirmedAt);
    const { position, time } = this.copy.reader.head();
    return position > 0 ? Math.max(0, this.clock.now() - time) : this.clock.monotonic() - this.openedAt;
  }

  /**
   * Records that the local copy was up to date at the monotonic time `at`, because an event that was sent at that time
   * has now reached it.
   */
  confirmUpToDateAt(at: number): void {
    if (this.confirmedAt !== undefined && at > this.confirmedAt) this.confirmedAt = at;
  }

  /**
   * Reads the cluster's last position with a request that starts after this call, so the result is never stale. Calls
   * made while a request is running share the next one.
   */
  fetchFreshHead(): Promise<HeadSample> {
    this.next ??= this.seeing.then(() => {
      this.next = undefined;
      const seen = this.sampleHead();
      this.seeing = seen.catch(() => {});
      return seen;
    });
    return this.next;
  }

  /** Checks whether the copy has reached the polled position. Called whenever the follower advances. */
  checkCaughtUp(): void {
    const { awaited } = this;
    if (!awaited?.reached()) return;
    this.awaited = undefined;
    this.confirmedAt = Math.max(awaited.at, this.confirmedAt ?? awaited.at);
    this.confirmedEnd = awaited.end;
    this.onConfirmed();
  }

  private async poll(): Promise<void> {
    try {
      this.awaited ??= await this.sampleHead();
      this.refusal = undefined;
      this.checkCaughtUp();
      this.restartSubscriptionIfStalled();
    } catch (error) {
      // If the cluster does not reply, the lag keeps growing, as it should.
      this.refusal = describeRefusal(error);
    }
    if (!this.stopped && !this.follower.halted) {
      this.timer = setTimeout(() => {
        this.looking = this.poll();
      }, INTERVAL);
    }
  }

  private async sampleHead(): Promise<HeadSample> {
    const at = this.clock.monotonic();
    const [last] = await this.readLatest(1);
    const end = commitPositionOf(last) ?? -1n;
    if (end === this.confirmedEnd || end <= this.follower.progress) return { at, end, reached: () => true };
    const event = last?.event;
    if (event && this.naming.fromClusterName(event.streamId) !== undefined)
      return { at, end, reached: this.copyHasReached(end) };
    // The last event is another application's, which the subscription skips silently. Look for our own latest event
    // instead.
    const recent = await this.readLatest(BACK);
    const mine = recent.find(
      (resolved) => resolved.event && this.naming.fromClusterName(resolved.event.streamId) !== undefined,
    );
    if (mine) return { at, end, reached: this.copyHasReached(commitPositionOf(mine)!) };
    const oldest = recent.length < BACK ? -1n : commitPositionOf(recent.at(-1))!;
    return { at, end, reached: () => this.follower.progress >= oldest };
  }

  private copyHasReached(position: bigint): () => boolean {
    return () => this.copy.reachedPosition() >= position;
  }

  private readLatest(maxCount: number): Promise<AllStreamResolvedEvent[]> {
    return collectEvents(this.client.readAll({ direction: BACKWARDS, fromPosition: END, maxCount }), CHECK_TIMEOUT);
  }

  /** Passing other streams' events counts as advancing. A new subscription would have to pass them all again. */
  private restartSubscriptionIfStalled(): void {
    const { progress, interruption } = this.follower;
    const now = this.clock.monotonic();
    if (progress !== this.advanced.to) this.advanced = { to: progress, at: now };
    if (!this.awaited || interruption || now - Math.max(this.awaited.at, this.advanced.at) < STALLED) return;
    this.follower.resubscribe(new LogUnavailable('the subscription delivers nothing', 'none'));
    this.awaited = undefined;
  }
}

const commitPositionOf = (resolved: AllStreamResolvedEvent | undefined): bigint | undefined =>
  resolved?.event?.position?.commit ?? resolved?.commitPosition;
