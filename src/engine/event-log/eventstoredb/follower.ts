// Copies the cluster's $all stream into the local copy. It reconnects automatically, and never skips or repeats an
// event.
import { streamNameFilter } from '@eventstore/db-client';
import type { AllStreamResolvedEvent, AllStreamSubscription, EventStoreDBClient } from '@eventstore/db-client';
import type { Clock } from '#kernel';
import { LogDiverged, LogTooNew, LogUnavailable } from '../errors.ts';
import type { LocalCopy } from '../sqlite/local-copy.ts';
import { withTimeout } from './connection.ts';
import { Handover } from './handover.ts';
import { verifyLastCopied } from './history.ts';
import { LinkTargets } from './link-targets.ts';
import { findNamespaceStart } from './namespace-start.ts';
import { toClusterPosition, START, type StreamNaming } from './wire.ts';

/** The delay before reconnecting, in ms. It doubles each time, up to the maximum, with jitter. */
const FIRST_PAUSE = 5;
const MAX_PAUSE = 1_000;
/** How long a new subscription may take to be confirmed, in ms. The call itself has no deadline. */
const CONFIRMING = 5_000;
/** The timeout for unsubscribing, in ms. */
const ENDING = 1_000;

/**
 * The subscription delivered an event out of order: the cluster's log was rolled back, or we subscribed past its end.
 */
class WentBack extends Error {}
/** The local copy cannot keep up, so the subscription pauses until it has. */
class BufferFull extends Error {}

export class Follower {
  /** Why following has stopped for good: the cluster has another history, or goes on in a later format. */
  halted: LogDiverged | LogTooNew | undefined;
  /** While disconnected: the reason, and the monotonic time at which the interruption began. */
  interruption: { readonly reason: Error; readonly since: number } | undefined;
  /** What the subscription has delivered lately. */
  readonly targets: LinkTargets;
  private readonly client: EventStoreDBClient;
  private readonly naming: StreamNaming;
  private readonly copy: LocalCopy;
  private readonly clock: Clock;
  private readonly onProgress: () => void;
  private readonly stopping = new AbortController();
  private running: Promise<void> | undefined;
  private endSubscription: ((reason?: Error) => void) | undefined;
  /** The position in $all up to which the subscription has delivered or filtered out every event. */
  private passed = -1n;

  /** @param onProgress called whenever the local copy or the follower's position advances */
  constructor(client: EventStoreDBClient, naming: StreamNaming, copy: LocalCopy, clock: Clock, onProgress: () => void) {
    this.client = client;
    this.naming = naming;
    this.copy = copy;
    this.clock = clock;
    this.onProgress = onProgress;
    this.targets = new LinkTargets(client, naming);
    this.noteInterruption(new LogUnavailable('not connected yet', 'none'));
  }

  start(): void {
    this.running ??= this.run();
  }

  async stop(): Promise<void> {
    this.stopping.abort();
    this.endSubscription?.();
    await this.running;
  }

  /** Replaces a stalled subscription with a new one. */
  resubscribe(reason: Error): void {
    this.endSubscription?.(reason);
  }

  get isConnected(): boolean {
    return !this.interruption && !this.stopping.signal.aborted;
  }

  /** Every event up to this position in $all is either in the local copy or belongs to another application. */
  get progress(): bigint {
    const copied = this.copy.reachedPosition();
    return copied > this.passed ? copied : this.passed;
  }

  private async run(): Promise<void> {
    let pause = FIRST_PAUSE;
    while (!this.stopping.signal.aborted) {
      try {
        await verifyLastCopied(this.client, this.naming, this.copy);
        await this.followOnce(() => {
          pause = FIRST_PAUSE;
        });
      } catch (error) {
        this.noteInterruption(error as Error);
        if (error instanceof LogDiverged || error instanceof LogTooNew) {
          this.halted = error;
          this.onProgress();
          return;
        }
        if (error instanceof BufferFull) continue;
      }
      await this.sleepUnlessStopped(pause * (0.5 + Math.random()));
      pause = Math.min(pause * 2, MAX_PAUSE);
    }
  }

  /** Runs one subscription until it ends, then waits until its events are in the local copy. */
  private async followOnce(onConfirmed: () => void): Promise<void> {
    const from = this.copy.sourcePosition();
    const start = from === undefined ? await findNamespaceStart(this.client, this.naming) : toClusterPosition(from);
    this.targets.resumeAfter(from);
    const handing = new Handover(this.client, this.naming, this.copy, this.targets, this.onProgress, (position) =>
      this.notePassedPosition(position),
    );
    const subscription = this.client.subscribeToAll({
      fromPosition: start ?? START,
      filter: streamNameFilter({
        prefixes: [this.naming.prefix, this.naming.metadataPrefix],
        checkpointReached: async (_, { commit }) => handing.noteCheckpoint(commit),
      }),
    });
    let last = start?.commit ?? -1n;
    this.passed = last;
    const unconfirmed = setTimeout(
      () => this.resubscribe(new LogUnavailable('the cluster did not confirm the subscription', 'none')),
      CONFIRMING,
    );
    const ended = new Promise<void>((resolve, reject) => {
      this.endSubscription = (reason) => (reason ? reject(reason) : resolve());
      subscription.on('confirmation', () => {
        clearTimeout(unconfirmed);
        this.interruption = undefined;
        onConfirmed();
      });
      subscription.on('data', (resolved: AllStreamResolvedEvent) => {
        try {
          last = requireLaterPosition(last, resolved);
          if (!handing.bufferEvent(resolved)) reject(new BufferFull('the local copy does not keep up'));
        } catch (error) {
          reject(error);
        }
      });
      subscription.on('error', reject);
      subscription.on('end', () => reject(new LogUnavailable('the cluster ended the subscription', 'none')));
      handing.failed.catch(reject);
    });
    if (this.stopping.signal.aborted) this.endSubscription?.();
    try {
      await ended;
    } finally {
      clearTimeout(unconfirmed);
      this.endSubscription = undefined;
      await closeSubscription(subscription);
      await handing.finish();
    }
  }

  private noteInterruption(reason: Error): void {
    this.interruption = { reason, since: this.interruption?.since ?? this.clock.monotonic() };
  }

  private notePassedPosition(position: bigint): void {
    if (position > this.passed) this.passed = position;
    this.onProgress();
  }

  private async sleepUnlessStopped(ms: number): Promise<void> {
    const { signal } = this.stopping;
    if (signal.aborted) return;
    await new Promise<void>((resolve) => {
      const timer = setTimeout(done, ms);
      function done(): void {
        clearTimeout(timer);
        signal.removeEventListener('abort', done);
        resolve();
      }
      signal.addEventListener('abort', done);
    });
  }
}

/** @throws WentBack */
function requireLaterPosition(last: bigint, { event, commitPosition }: AllStreamResolvedEvent): bigint {
  const position = event?.position?.commit ?? commitPosition ?? last;
  if (position <= last) throw new WentBack(`an event at ${position} came after the one at ${last}`);
  return position;
}

async function closeSubscription(subscription: AllStreamSubscription): Promise<void> {
  subscription.removeAllListeners('data');
  subscription.on('error', () => {});
  await withTimeout(ENDING, subscription.unsubscribe()).catch(() => {});
  subscription.destroy();
}
