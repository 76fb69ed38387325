// Keeps NAMESPACE-events up to date, in the background. Every replica does so: each round continues after the stream's
// last link, and the expected revision lets only one writer through.
import type { EventStoreDBClient } from '@eventstore/db-client';
import { setTimeout as sleep } from 'node:timers/promises';
import { patience, type Clock } from '#kernel';
import { LogError } from '../errors.ts';
import type { LocalCopy } from '../sqlite/local-copy.ts';
import { AppendStream } from './append-stream.ts';
import { Appender } from './appender.ts';
import { describeClientError } from './client-errors.ts';
import { withTimeout } from './connection.ts';
import type { Follower } from './follower.ts';
import { readSettings, toRestrictingEvent, type StreamSettings } from './link-settings.ts';
import { listDueLinks, parseLink, toLinkEvent, type Link } from './links.ts';
import type { Progress } from './progress.ts';
import { readLastEvent, readPage } from './reads.ts';
import type { StreamNaming, WireEvent } from './wire.ts';

/** How long new events gather before a round, in ms. */
const GATHERING = 50;
/** How long to leave the work to another replica that got in between, in ms. */
const GIVING_WAY = 500;
/** How often to look at the stream while nothing happens, in ms. */
const IDLE = 60_000;
/** The delay after a failed round, in ms. It doubles each time, up to the maximum. */
const FIRST_PAUSE = 500;
const MAX_PAUSE = 30_000;
/** One failure may be a lost connection, so a warning needs this many in a row. */
const FAILURES_TO_WARN = 2;
/** The most links in one append. */
const BATCH = 500;
const WRITE_TIMEOUT = 10_000;
/** How long stopping waits for the last round, in ms. */
const LAST_ROUND = 1_000;

const SEE_THE_MANUAL = 'see "The stream of links" in docs/eventstoredb.md';

export interface LinkerOptions {
  /** The user of the connection string, if it names one. */
  readonly user: string | undefined;
  /** Called with the reason when links cannot be written, and without one when they can again. */
  readonly onLinking: ((obstacle?: string) => void) | undefined;
}

interface LinkerParts extends LinkerOptions {
  readonly client: EventStoreDBClient;
  readonly naming: StreamNaming;
  readonly copy: LocalCopy;
  readonly follower: Follower;
  readonly progress: Progress;
  readonly clock: Clock;
}

type Expected = number | 'none';

export class Linker {
  private readonly parts: LinkerParts;
  private readonly stream: string;
  private readonly appender: Appender;
  private readonly stopping = new AbortController();
  private readonly stopped = new AbortController();
  private running: Promise<void> = Promise.resolve();
  /** Every event up to this position is linked or void. */
  private reached = 0;
  private failures = 0;
  private obstacle: string | undefined;

  constructor(parts: LinkerParts) {
    this.parts = parts;
    this.stream = parts.naming.links;
    // A call of its own, so that slow links hold up no command.
    this.appender = new Appender(parts.client, new AppendStream(parts.client), parts.naming, parts.clock);
  }

  start(): void {
    this.running = this.run();
  }

  /** Links the last events, if that is quick. Otherwise another replica does, or the next start. */
  async stop(): Promise<void> {
    this.stopping.abort();
    this.parts.progress.notifyAdvanced();
    await withTimeout(patience(LAST_ROUND), this.running).catch(() => {});
    this.stopped.abort();
  }

  private async run(): Promise<void> {
    const { follower, progress, clock } = this.parts;
    const { signal } = this.stopping;
    let pause = GATHERING;
    while (!signal.aborted && !follower.halted) {
      await progress.waitUntil(() => signal.aborted || this.isBehind(), clock.monotonic() + IDLE);
      await sleep(pause, undefined, { signal }).catch(() => {});
      if (!signal.aborted && follower.isConnected) pause = await this.tryRound();
    }
    if (this.isBehind()) await this.tryRound();
  }

  /** The follower checks for a rollback whenever it connects. Until then, the local copy may have another history. */
  private isBehind(): boolean {
    const { follower, copy } = this.parts;
    return follower.isConnected && copy.reader.head().position > this.reached;
  }

  /** @returns the delay before the next round, in ms */
  private async tryRound(): Promise<number> {
    try {
      const pause = await this.linkNewEvents();
      this.failures = 0;
      this.report(undefined);
      return pause;
    } catch (error) {
      this.reached = 0;
      if (++this.failures >= FAILURES_TO_WARN)
        this.report(describeClientError(error, `read ${this.stream}, its metadata or its targets`));
      return Math.min(FIRST_PAUSE * 2 ** (this.failures - 1), MAX_PAUSE);
    }
  }

  private report(obstacle: string | undefined): void {
    if (obstacle !== this.obstacle && !this.stopping.signal.aborted) this.parts.onLinking?.(obstacle);
    this.obstacle = obstacle;
  }

  /** @returns the delay before the next round, in ms */
  private async linkNewEvents(): Promise<number> {
    const { client, naming, copy, follower } = this.parts;
    const { position } = copy.reader.head();
    // The settings come first, so that the last event is never read while they still hide too little.
    const settings = await readSettings(client, this.stream);
    if (settings.isReopening) throw new LogError(`${this.stream} is still being reopened; ${SEE_THE_MANUAL}`);
    if (!settings.acl.$r) return this.writeSettings(settings);
    const last = await readLastEvent(client, this.stream);
    if (last && (await this.lacksHistory(settings)))
      return this.writeSettings({ ...settings, truncatedBefore: Number(last.revision) + 1 });
    const lastLink = last && parseLink(last);
    if (last && !lastLink)
      throw new LogError(`somebody else wrote event ${last.revision} of ${this.stream}; ${SEE_THE_MANUAL}`);
    const start = settings.truncatedBefore ? settings.truncatedBefore - 1 : 'none';
    let expected: Expected = last ? Number(last.revision) : start;
    for await (const links of inBatches(listDueLinks(follower.targets, naming, copy.reader, position, lastLink))) {
      if (!(await this.append(this.stream, expected, links.map(toLinkEvent)))) {
        if (last) return GIVING_WAY;
        throw new LogError(`${this.stream} shows no link, but is not empty; ${SEE_THE_MANUAL}`);
      }
      // A stream that was deleted goes on with its old revisions, which only the next round can read.
      if (expected === 'none') return 0;
      expected += links.length;
    }
    this.reached = position;
    return GATHERING;
  }

  /** A link that was on its way during a deletion reopens the stream without the earlier ones. */
  private async lacksHistory({ truncatedBefore }: StreamSettings): Promise<boolean> {
    if (!truncatedBefore) return false;
    const [first] = await readPage(this.parts.client, this.stream, {
      fromRevision: BigInt(truncatedBefore),
      maxCount: 1,
    });
    // If something else hides that link, such as a limit on the stream's length, writing them all again would not help.
    return first?.revision === BigInt(truncatedBefore) && (parseLink(first)?.position ?? 1) > 1;
  }

  /** @returns the delay before the next round, in ms */
  private async writeSettings(settings: StreamSettings): Promise<number> {
    const event = toRestrictingEvent(settings, this.parts.user);
    return (await this.append(`$$${this.stream}`, settings.revision, [event])) ? 0 : GIVING_WAY;
  }

  /** @returns false if somebody else has written first */
  private async append(stream: string, expected: Expected, events: readonly WireEvent[]): Promise<boolean> {
    const { signal } = this.stopped;
    signal.throwIfAborted();
    const until = this.parts.clock.monotonic() + WRITE_TIMEOUT;
    const { kind } = await this.appender.sendEvents({ stream, expected, events }, until, signal);
    return kind === 'written';
  }
}

async function* inBatches(links: AsyncIterable<Link>): AsyncGenerator<Link[]> {
  const batch: Link[] = [];
  for await (const link of links) if (batch.push(link) === BATCH) yield batch.splice(0);
  if (batch.length > 0) yield batch;
}
