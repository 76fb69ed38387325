// Durable votes over HTTP by the product as shipped, against a bare route with the same guard and body class that does nothing;
// and on a store with a million events against an almost empty one. If an EventStoreDB is named, also there against SQLite.
import { compared, interleaved, median, quantile, stated, type Bench, type Emit } from './harness.ts';
import {
  copyOf,
  cpuSecondsOf,
  filledStore,
  fillerOf,
  load,
  onCluster,
  type Running,
  startBare,
  startProduct,
  Voters,
} from './product.ts';
import { prepareStore, TOWN } from './stores.ts';

/** Starts a service on a store, and warms it up. `play` returns the votes a second. */
export async function startVoting(
  data: string,
  votes: number,
  options: { root?: string; more?: readonly string[] } = {},
) {
  const server = await startProduct(data, options);
  const voters = await Voters.of(data, TOWN.members, options.more);
  const play = async () => {
    const { requests, seconds } = await load(server.port, voters.next(votes), 200);
    return requests / seconds;
  };
  await play();
  return { server, play };
}

async function compareWithBaseline(root: string, rounds: number, votes: number, emit: Emit): Promise<void> {
  const start = async (options: { root?: string }) =>
    startVoting(await (await fillerOf(options.root))({ ...TOWN, events: 0 }), votes, options);
  const [theirs, ours] = [await start({ root }), await start({})];
  const rates = await interleaved(rounds, { ours: ours.play, theirs: theirs.play });
  emit(
    compared({ name: 'votes/rate-against-baseline', unit: 'requests/s', ...rates, against: 'the baseline build' }),
    'Durable votes, against the baseline',
  );
  for (const { server } of [ours, theirs]) await server.stop();
}

async function compareWithCluster(connectionString: string, rounds: number, votes: number, emit: Emit): Promise<void> {
  const more = onCluster(connectionString);
  const ours = await startVoting(await filledStore({ ...TOWN, events: 0 }, [], more), votes, { more });
  const theirs = await startVoting(await prepareStore('town', 0), votes);
  const rates = await interleaved(rounds, { ours: ours.play, theirs: theirs.play });
  emit(
    compared({ name: 'votes/rate-eventstoredb', unit: 'requests/s', ...rates, against: 'the same on SQLite' }),
    'Durable votes on the named server, against SQLite',
  );
  for (const { server } of [ours, theirs]) await server.stop();
}

export const bench: Bench = {
  name: 'votes',
  async run({ quick, keep, baseline, eventStoreDb }, emit) {
    const rounds = quick ? 3 : 11;
    const votes = quick ? 2_000 : 6_000;
    if (baseline !== undefined) return compareWithBaseline(baseline, rounds, votes, emit);
    const small = await prepareStore('town', 0);
    const large = await prepareStore('town', quick ? 100_000 : 1_000_000, keep);
    const servers = {
      ours: await startProduct(small),
      large: await startProduct(large),
      theirs: await startBare(copyOf(small)),
    };
    const voters = {
      ours: await Voters.of(small, TOWN.members),
      large: await Voters.of(large, TOWN.members),
      theirs: await Voters.of(small, TOWN.members),
    };
    const cpu: Record<keyof typeof servers, number[]> = { ours: [], large: [], theirs: [] };
    const latencies: number[][] = [];
    const play = (who: keyof typeof servers) => async (): Promise<number> => {
      const { port, pid }: Running = servers[who];
      const before = cpuSecondsOf(pid);
      const { requests, seconds, latencies: took } = await load(port, voters[who].next(votes), 200);
      cpu[who].push(((cpuSecondsOf(pid) - before) / requests) * 1e6);
      if (who === 'ours') latencies.push([...took]);
      return requests / seconds;
    };
    // A first round each, not counted: compilers warm up, tokens are verified once.
    for (const who of ['ours', 'large', 'theirs'] as const) await play(who)();
    for (const figures of Object.values(cpu)) figures.length = 0;
    latencies.length = 0;

    const rates = await interleaved(rounds, { ours: play('ours'), theirs: play('theirs'), large: play('large') });
    emit(
      compared({
        name: 'votes/rate',
        unit: 'requests/s',
        ours: rates.ours,
        theirs: rates.theirs,
        against: 'bare Nest + Fastify route',
        bound: ['at least', 0.5],
      }),
      'Durable votes, against a bare route',
    );
    emit(
      compared({
        name: 'votes/cpu',
        unit: 'µs CPU/request',
        ours: cpu.ours,
        theirs: cpu.theirs,
        against: 'bare Nest + Fastify route',
      }),
    );
    emit(
      stated('votes/p50', 'ms', median(latencies.map((round) => quantile(round, 0.5))), rounds),
      'The median wait, with 64 voting at once',
    );
    emit(stated('votes/p99', 'ms', median(latencies.map((round) => quantile(round, 0.99))), rounds));
    const against = `the same with few events behind it; here ${quick ? '100k' : '1M'}`;
    emit(
      compared({
        name: 'votes/rate-1M',
        unit: 'requests/s',
        ours: rates.large,
        theirs: rates.ours,
        against,
        bound: ['at least', 0.85],
      }),
      'Votes on a long log, against a short one',
    );
    emit(compared({ name: 'votes/cpu-1M', unit: 'µs CPU/request', ours: cpu.large, theirs: cpu.ours, against }));
    for (const server of Object.values(servers)) await server.stop();
    if (eventStoreDb !== undefined) await compareWithCluster(eventStoreDb, rounds, votes, emit);
  },
};
