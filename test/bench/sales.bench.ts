// Sales that compete for the same lots, among loads and ballots: on SQLite, and on EventStoreDB with one replica and two.
import { logFileIn, openLogReader } from '#event-log';
import { instantOf } from '#kernel';
import { everything } from '../contract/requests.ts';
import { COMPETING_RULES, playCompetingCommands, prepareCompetingCommands } from '../support/competing-commands.ts';
import { SpawnedServer } from '../support/eventstoredb-server/index.ts';
import { SEED } from '../support/seed.ts';
import { TestTown } from '../support/town.ts';
import { type Bench, compared, interleaved, median, sized, stated } from './harness.ts';
import { issuerOf, newDirectory, onCluster, startProduct } from './product.ts';

interface SetUp {
  readonly name: string;
  readonly headline: string;
  readonly replicas: number;
  /** Without one, the log is SQLite. */
  readonly cluster?: string;
  /** The checkout to run, if it is not this one. */
  readonly root?: string;
  readonly allowsVoid?: boolean;
}

interface Round {
  readonly rate: number;
  readonly voidEvents: number;
  readonly outOfTries: number;
}

/** Plays the commands in a new town. */
async function playRound({ replicas, cluster, root }: SetUp, count: number): Promise<Round> {
  const more = cluster === undefined ? [] : onCluster(cluster);
  const directories = Array.from({ length: replicas }, newDirectory);
  const services = [];
  for (const data of directories) services.push(await startProduct(data, { more, ...(root && { root }) }));
  const urls = services.map(({ port }) => `http://127.0.0.1:${port}`);
  const founderToken = () => issuerOf(directories[0]!, more).firstFounderToken(instantOf(Date.now() + 3_600_000));
  const town = await TestTown.found({ url: urls[0]!, founderToken }, COMPETING_RULES);
  const { seconds, outOfTries } = await playCompetingCommands(urls, await prepareCompetingCommands(town, SEED, count));
  for (const service of services) await service.stop();
  // The replica that wrote last has the whole log.
  const voidEvents = Math.max(...directories.map(countVoidEvents));
  return { rate: count / seconds, voidEvents, outOfTries };
}

function countVoidEvents(data: string): number {
  const log = openLogReader(logFileIn(data));
  try {
    return everything(log).filter((event) => event.void).length;
  } finally {
    log.close();
  }
}

export const bench: Bench = {
  name: 'sales',
  async run({ quick, eventStoreDb, baseline }, emit) {
    const rounds = quick ? 1 : 3;
    const count = sized(quick ? 200 : 600, 40);
    const standIn = eventStoreDb === undefined ? await SpawnedServer.start({ version: '24.2' }) : undefined;
    const cluster = eventStoreDb ?? standIn!.connectionString;
    const server = standIn ? 'The stand-in' : 'The named server';
    const setUps: SetUp[] = [
      { name: 'sqlite', headline: 'SQLite', replicas: 1 },
      { name: 'one-replica', headline: `${server}, one replica`, replicas: 1, cluster },
      { name: 'two-replicas', headline: `${server}, two replicas`, replicas: 2, cluster, allowsVoid: true },
    ];
    if (baseline !== undefined) {
      const headline = `${server}, one replica of the baseline`;
      setUps.push({ name: 'baseline', headline, replicas: 1, cluster, root: baseline, allowsVoid: true });
    }
    const played = new Map(setUps.map((setUp) => [setUp, [] as Round[]]));
    const play = (setUp: SetUp) => async (): Promise<number> => {
      const round = await playRound(setUp, count);
      played.get(setUp)!.push(round);
      return round.rate;
    };
    const contenders = Object.fromEntries(setUps.map((setUp) => [setUp.name, play(setUp)]));
    const rates = await interleaved(rounds, contenders).finally(() => standIn?.stop());

    for (const [{ name, headline, cluster: isOnCluster, allowsVoid }, results] of played) {
      const figure = `sales/${isOnCluster && standIn ? 'stand-in/' : ''}${name}`;
      const rate = { name: `${figure}/rate`, unit: 'commands/s', ours: rates[name]! };
      emit(
        isOnCluster
          ? compared({ ...rate, theirs: rates['sqlite']!, against: 'the same on SQLite' })
          : stated(rate.name, rate.unit, median(rate.ours), rounds),
        `${headline}: rate${isOnCluster ? ', against SQLite' : ''}`,
      );
      const most = (key: keyof Round): number => Math.max(...results.map((round) => round[key]));
      const bound = allowsVoid ? undefined : (['at most', 0] as const);
      emit(stated(`${figure}/void`, 'events', most('voidEvents'), rounds, bound), '  void, in the worst round');
      emit(
        stated(`${figure}/out-of-tries`, `of ${count}`, most('outOfTries'), rounds),
        '  out of tries, in the worst round',
      );
    }
  },
};
