// Two replicas of the service on one cluster, each with a clock and a way to the cluster of its own; time passes when told.
import { join } from 'node:path';
import { instantOf, msOfDuration, type Duration, type Recorded } from '#kernel';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import { SteeredClock } from '../engine/runtime/service.ts';
import { Store, TestServer } from './eventstoredb-server/index.ts';
import { startTestService, type ServiceHere } from './service.ts';
import { temporaryDirectory, type TemporaryDirectory } from './temporary.ts';

/** Both replicas, by their place in lists. */
export const BOTH = [0, 1] as const;
/** The longest that a copy may be behind: time passes by leaps here, and a look at the cluster's end takes half a second. */
const MAX_LAG = '3600000';

export class Replicas {
  /** Nodes of the cluster: what each replica sees of it. */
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

  /** `ahead`: by how many ms the second replica's clock is ahead of the others. Both start with `flags`. */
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

  /** Time of the cluster. */
  get now(): number {
    return (this.clocks[0] as SteeredClock).now();
  }

  in(duration: Duration): string {
    return instantOf(this.now + msOfDuration(duration));
  }

  data(replica: number): string {
    return join(this.place.path, `replica-${replica}`);
  }

  /** Time passes for all; nobody has looked at the clock yet. */
  leap(duration: Duration): void {
    for (const clock of this.clocks) clock.pass(msOfDuration(duration));
  }

  /** Both replicas do what is due, at once, until nothing is. */
  async settle(): Promise<void> {
    const isDone = ({ service: { obligations, stores } }: ServiceHere): boolean => {
      const { followed, overdue } = obligations.status();
      return followed >= stores.log.head().position && Object.values(overdue).every((count) => count === 0);
    };
    for (const end = performance.now() + 60_000; ; await new Promise((resolve) => setTimeout(resolve, 10))) {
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

  /** One replica hears nothing of the cluster while something is done; what it appends arrives all the same. */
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

  /** Both are down for as long, and start again at the same moment. */
  async areDown(duration: Duration): Promise<void> {
    await Promise.all(this.services.map((service) => service.close()));
    this.leap(duration);
    this.services = await Promise.all(BOTH.map((replica) => this.open(replica)));
  }

  /** How far the first one's copy has got. */
  get head(): number {
    return (this.services[0] as ServiceHere).service.stores.log.head().position;
  }

  /** All that is in effect, as a replica's copy has it. */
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
