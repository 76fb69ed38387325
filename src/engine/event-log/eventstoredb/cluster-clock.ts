// Compares this machine's clock with the cluster's, which timestamps events. A replica with a wrong clock would close
// votes early or refuse valid ballots.
import { ANY, jsonEvent } from '@eventstore/db-client';
import type { EventStoreDBClient } from '@eventstore/db-client';
import type { Clock } from '#kernel';
import { describeRefusal } from './client-errors.ts';
import { collectEvents, withTimeout } from './connection.ts';

/** How far the two clocks may differ, in ms. The same tolerance applies to jumps of the wall clock. */
const TOLERANCE = 2_000;
/** The delay between clock checks, in ms. */
const INTERVAL = 60_000;
const AGAIN = 500;
/** The timeout for a check, in ms. */
const CHECK_TIMEOUT = 3_000;
/** How many probe events the cluster keeps. Each clock check writes one. */
const KEPT = 100;

export class ClusterClock {
  /** Why the cluster refused the last check, if it did. This is how an idle service learns that it may not write. */
  refusal: string | undefined;
  private readonly client: EventStoreDBClient;
  /** The stream for probe events. It is outside the log's prefix, so no replica follows it. */
  private readonly stream: string;
  private readonly clock: Clock;
  private readonly onSeen: () => void;
  private ahead: number | undefined;
  private timer: NodeJS.Timeout | undefined;
  private looking: Promise<void> = Promise.resolve();
  private stopped = false;

  /** @param onSeen called after each check */
  constructor(client: EventStoreDBClient, namespace: string, clock: Clock, onSeen: () => void) {
    this.client = client;
    this.stream = `${namespace}-clock`;
    this.clock = clock;
    this.onSeen = onSeen;
  }

  start(): void {
    this.looking = this.checkClocks();
  }

  async stop(): Promise<void> {
    this.stopped = true;
    clearTimeout(this.timer);
    await this.looking;
  }

  /** Whether the clocks have been compared at least once. */
  get hasCompared(): boolean {
    return this.ahead !== undefined;
  }

  /** Describes the clock skew. undefined if the clocks agree or have not been compared yet. */
  get parted(): string | undefined {
    const { ahead = 0 } = this;
    if (Math.abs(ahead) <= TOLERANCE) return undefined;
    return `this machine's clock is ${Math.round(Math.abs(ahead) / 1_000)} s ${ahead > 0 ? 'ahead of' : 'behind'} the cluster's`;
  }

  private async checkClocks(): Promise<void> {
    let wait = AGAIN;
    try {
      this.ahead = await this.measureSkew();
      this.refusal = undefined;
      wait = INTERVAL;
    } catch (error) {
      // Nothing can be appended anyway, so keep the previous skew.
      this.refusal = describeRefusal(error, `write to and read ${this.stream}`);
    }
    this.onSeen();
    if (this.stopped) return;
    // While the clocks differ, check again soon, because somebody is probably fixing it.
    this.timer = setTimeout(() => this.start(), this.parted === undefined ? wait : AGAIN).unref();
  }

  /**
   * Measures how far this machine's clock is ahead of the cluster's (negative if behind), in ms. The cluster timestamps
   * a probe event somewhere between our request and its reply, so a range of skews fits. The result is the one nearest
   * to the previous skew: a slow probe, as when the machine is paused, must not clear a clock that is known to be wrong.
   */
  private async measureSkew(): Promise<number> {
    // A simulated clock defines the log's time, so the cluster's clock does not matter.
    if (this.clock.kind === 'simulated') return 0;
    const sent = this.clock.now();
    const { nextExpectedRevision } = await withTimeout(
      CHECK_TIMEOUT,
      this.client.appendToStream(this.stream, jsonEvent({ type: 'looked-at', data: {} }), {
        expectedRevision: ANY,
        deadline: CHECK_TIMEOUT,
      }),
    );
    const answered = this.clock.now();
    if (nextExpectedRevision === 0n)
      await withTimeout(
        CHECK_TIMEOUT,
        this.client.setStreamMetadata(this.stream, { maxCount: KEPT }, { deadline: CHECK_TIMEOUT }),
      );
    const [look] = await collectEvents(
      this.client.readStream(this.stream, { fromRevision: nextExpectedRevision, maxCount: 1 }),
      CHECK_TIMEOUT,
    );
    const stamped = look?.event?.created.getTime();
    if (stamped === undefined) throw new Error('the look is gone');
    return Math.min(Math.max(this.ahead ?? 0, sent - stamped), answered - stamped);
  }
}
