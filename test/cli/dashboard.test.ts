// The projection in examples/stock.mjs, run against a replica whose cluster holds void events and goes away.
import { spawn, type ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { WebModule } from '#web/web.module.ts';
import { readConfig } from '#app/config.ts';
import { createLogger } from '#engine/http/opening';
import { instantOf } from '#kernel';
import { startService, type Service } from '#app/service.ts';
import { CHILD_ENV } from '../support/child-env.ts';
import { TestServer } from '../support/eventstoredb-server/index.ts';
import { journey } from '../support/journey.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';
import type { Townsperson } from '../support/person.ts';
import { call, done } from '../support/requests.ts';
import { TestTown } from '../support/town.ts';
import { until } from '../support/until.ts';
import { appendVoid } from '../support/void-append.ts';

journey();

const PASSWORD = 'rusty-gate-hinge';

let place: TemporaryDirectory;
let cluster: TestServer;
let service: Service;
let town: TestTown;
let keeper: Townsperson;
let dashboard: ChildProcess | undefined;
let logged = '';
const feedSockets: Socket[] = [];

beforeAll(async () => {
  place = temporaryDirectory();
  cluster = await TestServer.start();
  const eventLog = cluster.connectionString.replace('//', `//yard:${PASSWORD}@`);
  const folders = ['data', 'secrets', 'evidence'].flatMap((name) => [`--${name}`, join(place.path, name)]);
  // On a busy machine, lag alone would be logged as an outage.
  const limits = ['--rate-limit', '0', '--max-lag', '600000'];
  const flags = ['--port', '0', '--event-log', eventLog, '--shared', ...limits, ...folders];
  service = await startService(
    WebModule,
    readConfig(flags, {}),
    createLogger('info', { write: (line) => (logged += line) }),
  );
  await service.ready;
  service.edge.app.getHttpServer().on('request', ({ url, socket }: IncomingMessage) => {
    if (url?.startsWith('/feed')) feedSockets.push(socket);
  });
  const founderToken = () => service.issuer!.firstFounderToken(instantOf(Date.now() + 3_600_000));
  town = await TestTown.found({ url: service.url, founderToken });
  keeper = await town.member('Kim', ['keeper']);
  await town.addsMaterial('copper');
  await town.addsMaterial('oil');

  copyFileSync(new URL('../../examples/stock.mjs', import.meta.url), join(place.path, 'stock.mjs'));
});

afterAll(async () => {
  dashboard?.kill('SIGKILL');
  await service?.close();
  await cluster?.stop();
  place?.remove();
});

const kg = (amount: string) => ({ amount, unit: 'KGM' });

async function post(path: string, body: object): Promise<string> {
  return (await done(service.url, 'POST', path, { token: keeper.token, body })).body['id'] as string;
}

function takeIn(material: string, amount: string, unit: string): Promise<string> {
  const owner = town.community;
  const custodian = town.community;
  const lot = { material, owner, custodian, location: 'Yard', provenance: 'Old cables', model: 'segregated' };
  return post('/lots', { ...lot, quantity: { amount, unit }, method: 'estimated' });
}

/** Stores the last intake once more, as a command that lost a race would: its guard no longer holds. */
async function repeatAsVoid(): Promise<void> {
  const { log } = service.stores;
  const type = 'custody.lot-registered.v1';
  const { data, metadata } = log.readAll(0).findLast((event) => event.type === type)!;
  await appendVoid(cluster, log, {
    stream: `lot-${randomUUID()}`,
    events: [{ type, data }],
    metadata: { actor: metadata.actor },
  });
}

/** Starts the projection, and gives a way to wait for the lines that it prints. */
function startDashboard(): (count: number) => Promise<string[]> {
  const env = { ...CHILD_ENV, URL: service.url, TOKEN: town.oren.token };
  const child = spawn(process.execPath, ['stock.mjs'], { cwd: place.path, env, stdio: ['ignore', 'pipe', 'ignore'] });
  dashboard = child;
  let printed = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (printed += text));
  const lines = (): string[] => printed.split('\n').slice(0, -1);
  return (count) => until(() => lines().length >= count, `${count} lines from the projection`).then(lines);
}

test('the projection has the totals of the books, despite void events, a crash and a lost connection', async () => {
  const heap = await takeIn('copper', '1.2', 'TNE');
  await repeatAsVoid();
  await takeIn('oil', '40', 'LTR');
  let printed = startDashboard();
  expect(await printed(1)).toEqual(['copper: 1200 kg']);

  const part = await post(`/lots/${heap}/splits`, { parts: [kg('200')] });
  await post(`/lots/${part}/write-offs`, { cause: 'lost', quantity: kg('0.1'), reason: 'Dust' });
  expect(await printed(2)).toEqual(['copper: 1200 kg', 'copper: 1199.9 kg']);

  dashboard!.kill('SIGKILL');
  await once(dashboard!, 'exit');
  await post(`/lots/${heap}/merges`, { lots: [part] });
  await takeIn('copper', '200', 'GRM');
  await repeatAsVoid();
  printed = startDashboard();
  expect(await printed(1)).toEqual(['copper: 1200.1 kg']);

  feedSockets.at(-1)!.destroy();
  await post(`/lots/${heap}/finds`, { quantity: kg('26.9'), reason: 'Behind the press' });
  expect(await printed(2)).toEqual(['copper: 1200.1 kg', 'copper: 1227 kg']);

  await post('/sales', { to: await town.party('external', 'Dealer'), lines: [{ lot: heap, quantity: kg('27') }] });
  expect((await printed(3))[2]).toBe('copper: 1200 kg');

  const { log } = service.stores;
  const books = await call(service.url, 'GET', `/balances?waitFor=${log.head().position}`, { token: town.oren.token });
  expect(books.body['rows']).toMatchObject([{ material: 'copper', quantity: kg('1200') }, { material: 'oil' }]);
});

test.each([
  ['belongs to another event', { time: '2020-01-01T00:00:00.000Z' }],
  ['does not exist', { position: 1_000_000 }],
])('the projection starts again if its last position %s, as after a restore', async (_, lost) => {
  dashboard!.kill('SIGKILL');
  await once(dashboard!, 'exit');
  const file = join(place.path, 'stock.json');
  const state = JSON.parse(readFileSync(file, 'utf8'));
  writeFileSync(file, JSON.stringify({ ...state, ...lost, lots: {} }));
  expect(await startDashboard()(2)).toEqual(['The history has changed. Starting again.', 'copper: 1200 kg']);
});

test('an outage of the cluster is logged when it begins and when it ends, without the password', async () => {
  const said = () => logged.split('\n').filter((line) => line.includes('"msg":"the event log'));
  await cluster.goAway();
  await until(() => said().length > 0, 'the line about the outage');
  await cluster.comeBack();
  await until(() => service.stores.log.status().state === 'ok', 'the replica to reconnect');
  await takeIn('copper', '1', 'KGM');
  await service.close();

  expect(said().map((line) => JSON.parse(line))).toMatchObject([
    { msg: 'the event log is unavailable', reason: expect.stringContaining('the cluster is out of reach: ') },
    { msg: 'the event log is available again', seconds: expect.any(Number) },
  ]);
  expect(logged).not.toContain(PASSWORD);
});
