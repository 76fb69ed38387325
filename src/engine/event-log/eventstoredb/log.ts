// The event log on EventStoreDB. The cluster orders and stores events; this replica's local copy numbers them and
// serves reads.
import type { EventStoreDBClient } from '@eventstore/db-client';
import type { Clock } from '#kernel';
import { encodeAppend, type EncodedAppend } from '../append-encoding.ts';
import { LogError, LogTooNew, LogUnavailable } from '../errors.ts';
import { raisingFormatFirst } from '../event-format.ts';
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
import { Outcomes } from '../outcomes.ts';
import type { LocalCopy } from '../sqlite/local-copy.ts';
import { Acknowledger } from './acknowledger.ts';
import { AppendStream } from './append-stream.ts';
import { Appender } from './appender.ts';
import { describeClientError, describeRefusal, WriteRefused } from './client-errors.ts';
import { ClusterClock } from './cluster-clock.ts';
import { disconnect } from './connection.ts';
import { Follower } from './follower.ts';
import { Lag } from './lag.ts';
import { Linker, type LinkerOptions } from './linker.ts';
import { countEarlierEvents } from './namespace-start.ts';
import { Progress } from './progress.ts';
import { Turns } from './turns.ts';
import { addTrace, type StreamNaming } from './wire.ts';
import { WriteAccess } from './write-access.ts';

export interface EventStoreDbLimits {
  /** Appends are refused while the local copy may lag by more than this, in ms. */
  readonly maxLag: number;
  /** The timeout after which an append's outcome counts as unknown, in ms. */
  readonly patience: number;
}

/** How long the cluster may be unreachable before the status says so, in ms. */
const BLIP = 1_000;

const KEEP_THE_COPY = 'keep the local copy, and see "If the cluster loses events" in docs/eventstoredb.md';

export class EventStoreDbLog implements EventLog {
  readonly namespace: string;
  readonly location: LogLocation;
  private readonly client: EventStoreDBClient;
  private readonly naming: StreamNaming;
  private readonly copy: LocalCopy;
  private readonly clock: Clock;
  private readonly limits: EventStoreDbLimits;
  private readonly follower: Follower;
  private readonly lag: Lag;
  private readonly clusterClock: ClusterClock;
  private readonly writeAccess: WriteAccess;
  private readonly progress: Progress;
  private readonly acknowledger: Acknowledger;
  private readonly turns: Turns;
  private readonly linker: Linker;
  private readonly appends = new Set<Promise<Appended>>();
  private readonly outcomes = new Outcomes();
  private readonly appendInOwnFormat: EventLog['append'];
  private closing: Promise<void> | undefined;

  constructor(
    client: EventStoreDBClient,
    naming: StreamNaming,
    copy: LocalCopy,
    clock: Clock,
    limits: EventStoreDbLimits,
    linking: LinkerOptions,
  ) {
    this.client = client;
    this.naming = naming;
    this.copy = copy;
    this.clock = clock;
    this.limits = limits;
    this.namespace = naming.namespace;
    this.location = copy.location;
    this.progress = new Progress(clock);
    this.follower = new Follower(client, naming, copy, clock, () => this.handleFollowerProgress());
    this.lag = new Lag(client, naming, copy, this.follower, clock, () => this.progress.notifyAdvanced());
    const resubscribeToShorterLog = (): void =>
      this.follower.resubscribe(new LogUnavailable('the cluster is behind the local copy', 'none'));
    const appender = new Appender(client, new AppendStream(client), naming, clock);
    this.acknowledger = new Acknowledger(
      copy,
      appender,
      this.progress,
      clock,
      resubscribeToShorterLog,
      (at) => this.lag.confirmUpToDateAt(at),
      (stream) => countEarlierEvents(client, naming, copy, stream),
    );
    this.clusterClock = new ClusterClock(client, naming.namespace, clock, () => this.progress.notifyAdvanced());
    this.writeAccess = new WriteAccess(client);
    this.turns = new Turns(clock);
    this.linker = new Linker({
      ...linking,
      client,
      naming,
      copy,
      clock,
      follower: this.follower,
      progress: this.progress,
    });
    this.appendInOwnFormat = raisingFormatFirst(copy.reader, (request) => this.appendChecked(request));
    this.follower.start();
    this.lag.start();
    this.clusterClock.start();
    this.linker.start();
  }

  append(request: AppendRequest): Promise<Appended> {
    const appended = this.appendInOwnFormat(request);
    this.appends.add(appended);
    const forget = (): void => void this.appends.delete(appended);
    appended.then(forget, forget);
    appended.then(this.outcomes.succeeded, this.outcomes.failed);
    return appended;
  }

  /**
   * Writes the log's first event unless another replica has, and waits until the local copy has it.
   * @throws LogDiverged, LogTooNew, or LogUnavailable if the cluster does not respond
   */
  async writeOpeningEvent(opening: AppendRequest): Promise<void> {
    const until = this.clock.monotonic() + this.limits.patience;
    const isOpened = this.waitForCopy(() => this.head().position > 0, until);
    await this.acknowledger
      .append(opening, addTrace(encodeAppend(opening), undefined), until)
      .catch((error: unknown) => {
        // Another replica may have written the first event, so keep waiting, unless the cluster refused us outright.
        if (!(error instanceof LogError) || (error instanceof LogUnavailable && error.outcome === 'none')) throw error;
      });
    if (await isOpened) return;
    if (this.follower.halted) throw this.follower.halted;
    throw new LogUnavailable(`the log cannot be opened: ${this.status().reason ?? 'no answer'}`, 'none');
  }

  catchUp(): Promise<void> {
    const reached = this.waitForClusterHead();
    reached.catch(this.outcomes.failed);
    return reached;
  }

  private async waitForClusterHead(): Promise<void> {
    this.assertClocksAgree();
    const until = this.clock.monotonic() + this.limits.patience;
    const sight = await this.lag.fetchFreshHead().catch((error: unknown) => {
      throw new LogUnavailable(`the cluster's end cannot be seen: ${describeClientError(error)}`, 'none');
    });
    if (await this.waitForCopy(sight.reached, until)) return;
    const cause = this.follower.halted;
    throw new LogUnavailable(cause?.message ?? 'the local copy does not reach the cluster’s end', 'none', { cause });
  }

  /**
   * A service cannot start until it knows whether its log is new. So while the copy holds no more than the opening, this
   * waits past the deadline, as long as the follower advances through other applications' events.
   */
  private async waitForCopy(condition: () => boolean, until: number): Promise<boolean> {
    const before = this.follower.progress;
    if (await this.progress.waitUntil(condition, until)) return true;
    const goesOn = this.head().position <= 1 && this.follower.progress > before;
    return goesOn && this.waitForCopy(condition, this.clock.monotonic() + this.limits.patience);
  }

  status(): LogStatus {
    const lag = Math.round(this.lag.age);
    const { halted, interruption } = this.follower;
    if (halted instanceof LogTooNew) return { state: 'unavailable', reason: halted.message, lag };
    if (halted) return { state: 'diverged', reason: `${halted.message}; ${KEEP_THE_COPY}`, lag };
    const copied = this.copy.status();
    if (copied.state !== 'ok') return { ...copied, lag };
    const refusal = this.refusal ?? this.writeAccess.refusal;
    if (refusal !== undefined) return { state: 'unavailable', reason: refusal, lag };
    if (interruption && this.clock.monotonic() - interruption.since > BLIP) {
      return {
        state: 'unavailable',
        reason: `the cluster is out of reach: ${describeClientError(interruption.reason)}`,
        lag,
      };
    }
    const { parted } = this.clusterClock;
    if (parted !== undefined) return { state: 'unavailable', reason: parted, lag };
    if (!this.lag.caughtUp)
      return { state: 'catching-up', reason: 'the local copy has not reached the head seen at start', lag };
    if (!this.clusterClock.hasCompared)
      return { state: 'catching-up', reason: 'the cluster has not accepted a write yet', lag };
    if (lag > this.limits.maxLag)
      return { state: 'catching-up', reason: `the local copy may be ${lag} ms behind`, lag };
    return { state: 'ok', lag };
  }

  /** Why the cluster refuses this replica as a whole. A refused append may concern only its own stream. */
  private get refusal(): string | undefined {
    return describeRefusal(this.follower.interruption?.reason) ?? this.lag.refusal ?? this.clusterClock.refusal;
  }

  head(): Head {
    return this.copy.reader.head();
  }

  streamHead(stream: string): { revision: number; position: number; inEffect: number | 'none' } | undefined {
    return this.copy.reader.streamHead(stream);
  }

  touchedAt(stream: string): number {
    return this.copy.reader.touchedAt(stream);
  }

  readStream(stream: string, options?: ReadStreamOptions): StoredEvent[] {
    return this.copy.reader.readStream(stream, options);
  }

  readAll(after: number, limit?: number, proof?: 'proven'): StoredEvent[] {
    return this.copy.reader.readAll(after, limit, proof);
  }

  findCommand(commandId: string): CommandTrace | undefined {
    return this.copy.reader.findCommand(commandId);
  }

  positionAt(time: number): number {
    return this.copy.reader.positionAt(time);
  }

  chainAt(position: number): string | undefined {
    return this.copy.reader.chainAt(position);
  }

  subscribe(after: number, handler: (events: readonly StoredEvent[]) => void | Promise<void>): Subscription {
    return this.copy.subscribe(after, handler);
  }

  onChange(changed: (stream?: string) => void): void {
    this.copy.onChange(changed);
  }

  onOutcome(told: OutcomeListener): void {
    this.outcomes.listen(told);
  }

  shutdown(): Promise<void> {
    this.closing ??= this.finishAppendsAndClose();
    return this.closing;
  }

  private async finishAppendsAndClose(): Promise<void> {
    await Promise.allSettled(this.appends);
    this.writeAccess.stop();
    await this.linker.stop();
    await Promise.all([this.lag.stop(), this.clusterClock.stop(), this.follower.stop()]);
    this.stopFollowing('the log is closed');
    await this.copy.shutdown();
    await disconnect(this.client);
  }

  private async appendChecked(request: AppendRequest): Promise<Appended> {
    const encoded = encodeAppend(request);
    if (this.closing) throw new LogUnavailable('the log is closed', 'none');
    const until = this.clock.monotonic() + this.limits.patience;
    const isReady = (): boolean => this.lag.caughtUp && this.clusterClock.hasCompared;
    if (!isReady()) await this.progress.waitUntil(() => isReady() || this.refusal !== undefined, until);
    return this.turns.take(encoded, until, () => this.appendInTurn(request, encoded, until));
  }

  private async appendInTurn(request: AppendRequest, encoded: EncodedAppend, until: number): Promise<Appended> {
    this.assertCanAppend();
    const [cause] = request.causedAt === undefined ? [] : this.readAll(request.causedAt - 1, 1);
    try {
      return await this.acknowledger.append(request, addTrace(encoded, cause), until);
    } catch (error) {
      if (error instanceof WriteRefused)
        this.writeAccess.noteRefusal(this.naming.toClusterName(request.stream), error.message);
      throw error;
    }
  }

  /** @throws LogUnavailable 'none' */
  private assertCanAppend(): void {
    const { reason = '', lag } = this.status();
    const behind = !this.lag.caughtUp || lag > this.limits.maxLag;
    if (behind || this.refusal !== undefined || this.follower.halted || this.copy.status().state !== 'ok')
      throw new LogUnavailable(reason, 'none');
    if (!this.clusterClock.hasCompared) throw new LogUnavailable('the cluster’s clock has not been seen yet', 'none');
    this.assertClocksAgree();
  }

  /**
   * If this machine's clock were wrong, deadlines would fire early and ballots cast in time would be refused.
   * @throws LogUnavailable 'none'
   */
  private assertClocksAgree(): void {
    const { parted } = this.clusterClock;
    if (parted !== undefined) throw new LogUnavailable(parted, 'none');
  }

  private handleFollowerProgress(): void {
    this.lag.checkCaughtUp();
    if (this.follower.halted) this.stopFollowing(this.follower.halted.message);
    else this.progress.notifyAdvanced();
  }

  private stopFollowing(reason: string): void {
    this.progress.end();
    this.acknowledger.abandon(reason);
  }
}
