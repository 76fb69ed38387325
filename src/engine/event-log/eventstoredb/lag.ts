// Measures how far the local copy may lag: the time since it was last known to hold everything in the cluster.
import type { EventStoreDBClient } from '@eventstore/db-client';
import type { Clock } from '#kernel';
import { LogUnavailable } from '../errors.ts';
import type { LocalCopy } from '../sqlite/local-copy.ts';
import { describeRefusal } from './client-errors.ts';
import type { Follower } from './follower.ts';
import { readBackwards } from './reads.ts';
import { END, type StreamNaming } from './wire.ts';

/** How often to poll the cluster's last position, in ms. */
const INTERVAL = 500;
/** The timeout for a poll, in ms. */
const CHECK_TIMEOUT = 3_000;
/**
 * How many recent events a poll reads, try by try. They come whole, so it begins with few. The last number must exceed
 * the distance from an idle subscription's checkpoint to the end of $all, which can reach about 95 events.
 */
const LOOK_BACK = [1, 8, 48, 256];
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

  /** The subscription skips other applications' events silently, so look behind them for the latest one of ours. */
  private async sampleHead(): Promise<HeadSample> {
    const at = this.clock.monotonic();
    let end = -1n;
    let oldest = -1n;
    for (const count of LOOK_BACK) {
      const recent = await readBackwards(this.client, END, count, CHECK_TIMEOUT);
      end = recent[0]?.position.commit ?? -1n;
      for (const { streamId, position } of recent) {
        oldest = position.commit;
        if (this.naming.fromClusterName(streamId) !== undefined)
          return { at, end, reached: () => this.copy.reachedPosition() >= position.commit };
        if (oldest === this.confirmedEnd || oldest <= this.follower.progress) return { at, end, reached: () => true };
      }
      if (recent.length < count) return { at, end, reached: () => true };
    }
    return { at, end, reached: () => this.follower.progress >= oldest };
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
