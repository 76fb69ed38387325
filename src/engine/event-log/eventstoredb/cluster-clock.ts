// The cluster's clock, which stamps events, beside this machine's, by which deadlines fall due here: a replica whose clock is wrong would close
// everybody's votes too early, or turn ballots away.
import { ANY, jsonEvent } from '@eventstore/db-client';
import type { EventStoreDBClient } from '@eventstore/db-client';
import type { Clock } from '#kernel';
import { collect, within } from './connection.ts';

/** The two may part by this much, ms: as much as a wall clock may jump. */
const TOLERANCE = 2_000;
/** Between two looks, and after one that failed, ms. */
const INTERVAL = 60_000;
const AGAIN = 500;
/** Longest time for a look, ms. */
const LOOK_LIMIT = 3_000;
/** Looks that the cluster keeps. */
const KEPT = 100;

export class ClusterClock {
  private readonly client: EventStoreDBClient;
  /** A stream beside the product's: nobody follows it. */
  private readonly stream: string;
  private readonly clock: Clock;
  private readonly onSeen: () => void;
  private ahead: number | undefined;
  private timer: NodeJS.Timeout | undefined;
  private looking: Promise<void> = Promise.resolve();
  private stopped = false;

  /** @param onSeen called after the first look */
  constructor(client: EventStoreDBClient, namespace: string, clock: Clock, onSeen: () => void) {
    this.client = client;
    this.stream = `${namespace}-clock`;
    this.clock = clock;
    this.onSeen = onSeen;
  }

  start(): void {
    this.looking = this.look();
  }

  async stop(): Promise<void> {
    this.stopped = true;
    clearTimeout(this.timer);
    await this.looking;
  }

  /** The cluster's clock has been seen. */
  get seen(): boolean {
    return this.ahead !== undefined;
  }

  /** How the two clocks have parted, in words; undefined while they agree, and before they were compared. */
  get parted(): string | undefined {
    const { ahead = 0 } = this;
    if (Math.abs(ahead) <= TOLERANCE) return undefined;
    return `this machine's clock is ${Math.round(Math.abs(ahead) / 1_000)} s ${ahead > 0 ? 'ahead of' : 'behind'} the cluster's`;
  }

  private async look(): Promise<void> {
    let wait = AGAIN;
    try {
      this.ahead = await this.compare();
      wait = INTERVAL;
      this.onSeen();
    } catch {
      // Out of reach: then nothing can be appended either, and what was found before stands.
    }
    if (this.stopped) return;
    // Looked at soon again while they part: somebody is setting it right.
    this.timer = setTimeout(() => this.start(), this.parted === undefined ? wait : AGAIN).unref();
  }

  /** ms that this machine's clock is ahead at the least or, negative, behind: the event was stamped between its sending and the answer. */
  private async compare(): Promise<number> {
    // Such a clock is the log's own, whatever the cluster's says.
    if (this.clock.kind === 'simulated') return 0;
    const sent = this.clock.now();
    const { nextExpectedRevision } = await within(
      LOOK_LIMIT,
      this.client.appendToStream(this.stream, jsonEvent({ type: 'looked-at', data: {} }), {
        expectedRevision: ANY,
        deadline: LOOK_LIMIT,
      }),
    );
    const answered = this.clock.now();
    if (nextExpectedRevision === 0n)
      await within(
        LOOK_LIMIT,
        this.client.setStreamMetadata(this.stream, { maxCount: KEPT }, { deadline: LOOK_LIMIT }),
      );
    const [look] = await collect(
      this.client.readStream(this.stream, { fromRevision: nextExpectedRevision, maxCount: 1 }),
      LOOK_LIMIT,
    );
    const stamped = look?.event?.created.getTime();
    if (stamped === undefined) throw new Error('the look is gone');
    return Math.max(sent - stamped, 0) + Math.min(answered - stamped, 0);
  }
}
