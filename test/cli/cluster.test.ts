// The command line beside a replica: its copy of the log is compared with the cluster.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { SYSTEM_ACTOR } from '#kernel';
import { Store, TestServer } from '../support/eventstoredb-server/index.ts';
import { journey } from '../support/journey.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { until } from '../support/until.ts';
import { TestTown } from '../support/town.ts';
import { begin, biolithic } from './biolithic.ts';
import { temporaryDirectory } from '../support/temporary.ts';

journey();

const place = temporaryDirectory();
let server: TestServer;
let replica: ServiceHere;
let town: TestTown;

const at = (...path: string[]): string => join(place.path, ...path);
const SHARED = ['--secrets', at('secrets'), '--evidence', at('evidence')];

beforeAll(async () => {
  server = await TestServer.start();
  const argv = ['--event-log', server.connectionString, '--shared', ...SHARED];
  replica = await startTestService({ data: join(place.path, 'replica'), argv });
  town = await TestTown.found(replica);
});

afterAll(async () => {
  await replica?.close();
  await server?.stop();
  place.remove();
});

const verify = () => biolithic('verify', 'log', '--data', replica.data, '--event-log', server.connectionString);

test('a copy that matches the cluster is reported as matching, even while the service runs', async () => {
  const { code, stdout } = await verify();
  expect(stdout).toMatch(/The log is whole: .*\n.*The copy is what the cluster holds/s);
  expect(code).toBe(0);
});

test('the links are counted, and one that somebody else has added is reported', async () => {
  const { log } = replica.service.stores;
  const links = () => server.store.records.filter(({ stream }) => stream === 'biolithic-events');
  await replica.service.obligations.clockMoved();
  await until(() => links().length === log.head().position, 'the last link');
  // A second cluster, which has the same events, and no service that links them.
  const own = await TestServer.start({ store: server.store.copy() });
  const check = () => biolithic('verify', 'log', '--data', replica.data, '--event-log', own.connectionString);
  try {
    expect((await check()).stdout).toContain(`biolithic-events links all ${links().length} events that took effect.`);
    own.store.append('biolithic-events', 'any', [{ ...links()[0]!, id: randomUUID() }]);
    expect(await check()).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(
        `LinksDiffer: biolithic-events is wrong: its event ${links().length} is one too many`,
      ),
    });
    own.store.delete('biolithic-events', 'any');
    expect(await check()).toMatchObject({
      code: 0,
      stdout: expect.stringContaining(`biolithic-events is behind: it lacks the last ${links().length} of`),
    });
  } finally {
    await own.stop();
  }
});

test('what a process does is traced to the command that caused it', () => {
  const traces = server.store.records
    .filter(({ stream }) => stream.startsWith('biolithic.'))
    .map(({ metadata }) => JSON.parse(Buffer.from(metadata).toString()));
  const caused = traces.filter(({ command, $correlationId }) => command !== $correlationId);
  expect(new Set(caused.map(({ actor }) => actor))).toEqual(new Set([SYSTEM_ACTOR]));
});

const backup = (): string => at('backups', readdirSync(at('backups'))[0]!);

test('a backup that the cluster has outgrown is reported as behind, and by how much', async () => {
  expect(await biolithic('backup', at('backups'), '--data', replica.data, ...SHARED)).toMatchObject({
    code: 0,
  });
  for (const name of ['Meridian', 'Aurelia']) await town.party('external', name);
  const { stdout } = await biolithic('verify', 'log', '--data', backup(), '--event-log', server.connectionString);
  expect(stdout).toContain(`lacks the last 2 of the cluster’s ${await town.head()} events`);
});

const startBesideBackups = ({ connectionString }: TestServer, data: string) =>
  startTestService({
    data,
    argv: ['--event-log', connectionString, '--shared', ...SHARED, '--backups', at('backups')],
  });

test('beside backups, a new replica of a living cluster starts', async () => {
  const second = await startBesideBackups(server, at('second'));
  const { isFounded } = second.service;
  await second.close();
  expect(isFounded).toBe(true);
});

test('beside backups, no service starts on an empty cluster, which stays free for the restore', async () => {
  const empty = await TestServer.start();
  try {
    await expect(startBesideBackups(empty, at('lost'))).rejects.toThrow(`biolithic restore ${backup()}`);
    expect(existsSync(at('lost'))).toBe(false);
    expect(
      await biolithic('restore', backup(), '--data', at('lost'), '--event-log', empty.connectionString, ...SHARED),
    ).toMatchObject({ code: 0 });
  } finally {
    await empty.stop();
  }
});

test('a copy that differs is reported with the first differing event and what to do', async () => {
  const { records } = server.store;
  const index = records.findIndex((record) => record.stream === 'biolithic.charter-self' && record.revision === 1);
  const { wire: _, ...record } = records[index] as (typeof records)[number];
  records[index] = { ...record, data: Buffer.from('{}') };
  const { code, stderr } = await verify();
  expect(stderr).toMatch(
    /CopyDiffers: position \d+, stream charter-self: its data are others in the cluster\. Keep this copy/,
  );
  expect(code).toBe(1);
});

test('a cluster that does not answer is reported as unreachable', async () => {
  const { code, stderr } = await biolithic(
    'verify',
    'log',
    '--data',
    replica.data,
    '--event-log',
    'esdb://127.0.0.1:1?tls=false',
  );
  expect(stderr).toContain('LogUnavailable: the cluster cannot be read');
  expect(code).toBe(3);
});

test('when the cluster loses its quorum, the service reports that it cannot work, then recovers by itself', async () => {
  const store = new Store();
  const nodes = await Promise.all([1, 2, 3].map(() => TestServer.start({ store })));
  const hosts = nodes.map(({ port }) => `127.0.0.1:${port}`).join(',');
  const shared = [
    '--shared',
    '--secrets',
    join(place.path, 'other-secrets'),
    '--evidence',
    join(place.path, 'other-evidence'),
  ];
  const service = begin([
    'start',
    '--data',
    join(place.path, 'of-three'),
    '--port',
    '0',
    '--event-log',
    `esdb://${hosts}?tls=false`,
    ...shared,
  ]);
  const [, url] = await service.seen(/listens on (\S+)/);
  const ready = (): Promise<number> => fetch(`${url}/health/ready`).then(({ status }) => status);
  const becomes = async (status: number): Promise<void> => {
    while ((await ready()) !== status) await sleep(100);
  };
  await becomes(200);
  const [first, second, last] = nodes as [TestServer, TestServer, TestServer];
  last.fault({ leaderless: true });
  last.dropConnections();
  await Promise.all([first.goAway(), second.goAway()]);
  await becomes(503);
  // As long as it takes the client to give up looking for a node, several times over.
  await sleep(6_000);
  expect(await ready()).toBe(503);
  last.fault({ leaderless: false });
  await Promise.all([first.comeBack(), second.comeBack()]);
  await becomes(200);
  service.interrupt();
  expect(await service.ended).toMatchObject({ code: 0 });
  for (const node of nodes) await node.stop();
});

test('a user who may not read the whole log is told so', async () => {
  const denying = await TestServer.start({ faults: { deniesAll: true } });
  const shared = [
    '--shared',
    '--secrets',
    join(place.path, 'denied-secrets'),
    '--evidence',
    join(place.path, 'denied-evidence'),
  ];
  const { code, stderr } = await biolithic(
    'start',
    '--data',
    join(place.path, 'denied'),
    '--port',
    '0',
    '--event-log',
    denying.connectionString,
    ...shared,
  );
  expect(stderr).toContain('may not read $all, which is for members of $admins');
  expect(code).toBe(1);
  await denying.stop();
});

test('a command ends although no node answers, where the client alone would look for one for hours', async () => {
  const frozen = await TestServer.start();
  frozen.faults.hang = true;
  const node = new URL(frozen.connectionString).host;
  const cluster = `esdb://${node},${node}?tls=false&maxDiscoverAttempts=1000`;
  const outcome = await biolithic('verify', 'log', '--data', replica.data, '--event-log', cluster);
  await frozen.stop();
  expect(outcome).toMatchObject({ code: 3, stderr: expect.stringContaining('LogUnavailable') });
});
