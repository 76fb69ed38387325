// Sales, loads and ballots that compete on EventStoreDB, and what a subscriber of the cluster finds afterwards.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { join } from 'node:path';
import { verifyLinks } from '#engine/event-log/eventstoredb';
import { connect, disconnect } from '#engine/event-log/eventstoredb/connection.ts';
import { logFileIn, openLogReader } from '#event-log';
import { everything } from '../contract/requests.ts';
import { COMPETING_RULES, playCompetingCommands, prepareCompetingCommands } from '../support/competing-commands.ts';
import { TestServer } from '../support/eventstoredb-server/index.ts';
import { linkedPositions, positionsInEffect } from '../support/links.ts';
import { call } from '../support/requests.ts';
import { SEED } from '../support/seed.ts';
import { spawnTestService, type ServiceThere } from '../support/service.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';
import { TestTown } from '../support/town.ts';
import { until } from '../support/until.ts';

const LONG = 600_000;

let server: TestServer;
let place: TemporaryDirectory;
let replicas: ServiceThere[];

beforeEach(async () => {
  server = await TestServer.start({ version: '24.2' });
  place = temporaryDirectory();
  replicas = [];
});

afterEach(async () => {
  await Promise.all(replicas.map((replica) => replica.close()));
  await server.stop();
  place.remove();
});

async function start(n: number): Promise<ServiceThere> {
  const shared = ['--secrets', join(place.path, 'secrets'), '--evidence', join(place.path, 'evidence')];
  const argv = ['--event-log', server.connectionString, '--shared', '--max-lag', String(LONG), ...shared];
  const replica = await spawnTestService({ data: join(place.path, `replica-${n}`), argv });
  replicas[n] = replica;
  await until(async () => (await call(replica.url, 'GET', '/health/ready')).status === 200, 'the replica to be ready');
  return replica;
}

const countStored = (): number => server.store.records.filter(({ stream }) => stream.startsWith('biolithic.')).length;

test(
  'with one replica, 600 competing commands leave no void event',
  async () => {
    const replica = await start(0);
    const town = await TestTown.found(replica, COMPETING_RULES);
    const commands = await prepareCompetingCommands(town, SEED, 600);
    await playCompetingCommands([replica.url], commands);

    const { text } = (await call(replica.url, 'GET', '/metrics')).body as { text: string };
    expect(text).toMatch(/^biolithic_conflicts_total\{kind="touch"\} [1-9]/m);
    await replica.close();
    const log = openLogReader(logFileIn(replica.data));
    const events = everything(log);
    log.close();
    expect(events).toHaveLength(countStored());
    expect(events.filter((event) => event.void)).toEqual([]);
    const sales = events.filter(({ type }) => type === 'custody.sale-recorded.v1');
    expect(sales).toHaveLength(commands.filter(({ path }) => path === '/sales').length);
  },
  LONG,
);

test(
  'with two replicas that are killed in turn, the links are exactly the events that are not void',
  async () => {
    const town = await TestTown.found(await start(0), COMPETING_RULES);
    const commands = await prepareCompetingCommands(town, SEED, 240);
    await start(1);
    const urls = replicas.map(({ url }) => url);
    for (const victim of [0, 1, 0, 1]) {
      const before = countStored();
      const playing = playCompetingCommands(urls, commands.splice(0, 60));
      await until(() => countStored() > before + 150, 'the traffic to be under way');
      await replicas[victim]!.stop('SIGKILL');
      await Promise.all([playing, start(victim).then(({ url }) => (urls[victim] = url))]);
    }

    const log = openLogReader(logFileIn(replicas[0]!.data));
    const client = connect(server.connectionString);
    try {
      await until(() => log.head().position === countStored(), 'the copy to be whole');
      const inEffect = positionsInEffect(log);
      expect(inEffect.length).toBeLessThan(log.head().position);
      expect(await linkedPositions(client, log)).toEqual(inEffect);
      expect(await verifyLinks(server.connectionString, log)).toEqual({ linked: inEffect.length, unlinked: 0 });
    } finally {
      log.close();
      await disconnect(client);
    }
  },
  LONG,
);
