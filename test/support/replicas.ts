// Two replicas of the service on one cluster. Each has its own connection and its own simulated clock.
import { join } from 'node:path';
import { instantOf, msOfDuration, type Duration, type Recorded } from '#kernel';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import { SteeredClock } from '../engine/runtime/service.ts';
import { Store, TestServer } from './eventstoredb-server/index.ts';
import { PATIENCE } from './patience.ts';
import { startTestService, type ServiceHere } from './service.ts';
import { temporaryDirectory, type TemporaryDirectory } from './temporary.ts';

/** The indexes of both replicas. */
export const BOTH = [0, 1] as const;
/**
 * How far a replica may lag. It is large, because time jumps here, and checking the cluster's head takes half a second.
 */
const MAX_LAG = '3600000';

export class Replicas {
  /** The cluster's nodes, one for each replica. */
  readonly nodes: readonly TestServer[];
  services: readonly ServiceHere[] = [];
  private readonly place: TemporaryDirectory;
  /** The cluster's clock, and those of the replicas. */
  private readonly clocks: readonly SteeredClock[];
  private readonly flags: readonly string[];

  private constructor(nodes: readonly TestServer[], clocks: readonly SteeredClock[], flags: readonly string[]) {
    this.flags = flags;
    this.nodes = nodes;
    this.clocks = clocks;
    this.place = temporaryDirectory();
  }

  /** Starts both replicas with `flags`. The second one's clock is `ahead` ms fast. */
  static async start(ahead = 0, flags: readonly string[] = []): Promise<Replicas> {
    const now = instantOf(Date.now());
    const clocks = [
      new SteeredClock(now),
      new SteeredClock(now),
      new SteeredClock(instantOf(Date.parse(now) + ahead)),
    ] as const;
    const store = new Store(undefined, () => clocks[0].now());
    const replicas = new Replicas(await Promise.all(BOTH.map(() => TestServer.start({ store }))), clocks, flags);
    // The first one makes the secrets that they share.
    replicas.services = [await replicas.open(0)];
    replicas.services = [...replicas.services, await replicas.open(1)];
    return replicas;
  }

  get urls(): readonly string[] {
    return this.services.map(({ url }) => url);
  }

  /** The cluster's time. */
  get now(): number {
    return (this.clocks[0] as SteeredClock).now();
  }

  in(duration: Duration): string {
    return instantOf(this.now + msOfDuration(duration));
  }

  data(replica: number): string {
    return join(this.place.path, `replica-${replica}`);
  }

  /** Moves all clocks, without running what falls due. */
  leap(duration: Duration): void {
    for (const clock of this.clocks) clock.pass(msOfDuration(duration));
  }

  /** Both replicas run their due obligations concurrently, until none is left. */
  async settle(): Promise<void> {
    const isDone = ({ service: { obligations, stores } }: ServiceHere): boolean => {
      const { followed, overdue } = obligations.status();
      return followed >= stores.log.head().position && Object.values(overdue).every((count) => count === 0);
    };
    for (const end = performance.now() + PATIENCE; ; await new Promise((resolve) => setTimeout(resolve, 10))) {
      await Promise.all(this.services.map(({ service }) => service.obligations.clockMoved()));
      const heads = this.services.map(({ service }) => service.stores.log.head().position);
      if (new Set(heads).size === 1 && this.services.every(isDone)) return;
      if (performance.now() > end)
        throw new Error(
          `what is owed is not done: ${JSON.stringify(this.services.map(({ service }) => service.obligations.status()))}`,
        );
    }
  }

  async passes(duration: Duration): Promise<void> {
    this.leap(duration);
    await this.settle();
  }

  /** One replica receives nothing from the cluster during the action. Its own appends still arrive. */
  async whileDeaf(replica: number | undefined, act: () => Promise<void>): Promise<void> {
    const node = replica === undefined ? undefined : this.nodes[replica];
    node?.fault({ muteSubscriptions: true });
    try {
      await act();
    } finally {
      node?.fault({ muteSubscriptions: false });
      node?.dropSubscriptions();
    }
  }

  /** Stops both replicas for this long, and restarts them at the same moment. */
  async areDown(duration: Duration): Promise<void> {
    await Promise.all(this.services.map((service) => service.close()));
    this.leap(duration);
    this.services = await Promise.all(BOTH.map((replica) => this.open(replica)));
  }

  /** The last position in the first replica's copy of the log. */
  get head(): number {
    return (this.services[0] as ServiceHere).service.stores.log.head().position;
  }

  /** The events that are not void, from one replica's copy of the log. */
  history(replica = 0, after = 0): readonly Recorded[] {
    const { log } = (this.services[replica] as ServiceHere).service.stores;
    const events: Recorded[] = [];
    for (let page = log.readAll(after); page.length > 0; page = log.readAll(page.at(-1)?.position ?? 0)) {
      events.push(...page.flatMap((stored) => toRecordedEvent(catalogue, stored) ?? []));
    }
    return events;
  }

  async close(): Promise<void> {
    await Promise.all(this.services.map((service) => service.close()));
    for (const node of this.nodes) await node.stop();
    this.place.remove();
  }

  private open(replica: number): Promise<ServiceHere> {
    const shared = [
      '--shared',
      '--secrets',
      join(this.place.path, 'secrets'),
      '--evidence',
      join(this.place.path, 'evidence'),
      ...this.flags,
    ];
    const argv = ['--event-log', (this.nodes[replica] as TestServer).connectionString, '--max-lag', MAX_LAG, ...shared];
    return startTestService({ data: this.data(replica), argv, clock: this.clocks[replica + 1] as SteeredClock });
  }
}
