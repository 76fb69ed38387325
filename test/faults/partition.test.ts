// One of two replicas is cut off from the cluster while people write and read on both. Nothing is lost or doubled, and
// neither replica ever claims more than it knows.
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { Network, Store, TestServer } from '../support/eventstoredb-server/index.ts';
import { Browser } from '../support/plain-browser.ts';
import { call, positionOf } from '../support/requests.ts';
import { SEED } from '../support/seed.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { TestTown } from '../support/town.ts';
import { until } from '../support/until.ts';

const MAX_LAG = 2_000;
/** Times are rounded, and come from two clocks. */
const ROUNDING = 50;
const CUT_OFF = 1;
const STALE = 'biolithic-stale-since';

const place = temporaryDirectory();
let network: Network;
let leader: TestServer;
let node: TestServer;
const replicas: ServiceHere[] = [];
let town: TestTown;

beforeAll(async () => {
  const store = new Store();
  network = await Network.start();
  [leader, node] = [await TestServer.start({ store }), await TestServer.start({ store, network })];
  const shared = ['--shared', '--secrets', join(place.path, 'secrets'), '--evidence', join(place.path, 'evidence')];
  for (const { connectionString } of [leader, node]) {
    const argv = ['--event-log', connectionString, '--max-lag', String(MAX_LAG), ...shared];
    replicas.push(await startTestService({ data: join(place.path, `replica-${replicas.length}`), argv }));
  }
  town = await TestTown.found(replicas[0]!);
});
afterAll(async () => {
  network.heal();
  for (const replica of replicas) await replica.close();
  await Promise.all([leader.stop(), node.stop()]);
  await network.close();
  place.remove();
});

const FAULTS = {
  'dropped packets': { begin: () => network.cutOff('silently'), end: () => network.heal() },
  resets: { begin: () => network.cutOff('with resets'), end: () => network.heal() },
  'a deposed leader': { begin: () => node.depose(leader), end: () => node.rejoin() },
};

const acknowledged: { name: string; position: number; at: number }[] = [];
/** What the replica that is cut off has admitted during the present fault. */
const admitted = new Set<'health' | 'json' | 'page' | 'command'>();
const untruths: string[] = [];

/** Sends one command until it is acknowledged, each time to the next replica of a seeded list. */
async function register(name: string, nextReplica: () => number): Promise<void> {
  const options = { token: town.zara.token, body: { kind: 'external', name }, key: randomUUID() };
  for (;;) {
    const replica = nextReplica();
    const reply = await call(replicas[replica]!.url, 'POST', '/parties', options);
    if (reply.status < 300) return void acknowledged.push({ name, position: positionOf(reply), at: Date.now() });
    const invitesResend = reply.status === 503 && String(reply.body['rule']).startsWith('Send the same form again');
    if (!invitesResend) return void untruths.push(`${name}: ${JSON.stringify(reply.body)}`);
    if (replica === CUT_OFF) admitted.add('command');
    await sleep(100);
  }
}

/** An answer has all that was acknowledged before the time that it names, or else before the permitted lag. */
function checkCurrent(what: string, position: number, asked: number, staleSince: string | null): void {
  const vouchedFor = (staleSince === null ? asked - MAX_LAG : Date.parse(staleSince)) - ROUNDING;
  const missing = acknowledged.find((one) => one.at < vouchedFor && one.position > position);
  if (missing) untruths.push(`${what} at ${position}, stale since ${staleSince}, lacks ${JSON.stringify(missing)}`);
}

async function look(replica: number): Promise<void> {
  const { url } = replicas[replica]!;
  const admit = (what: 'health' | 'json' | 'page') => replica === CUT_OFF && admitted.add(what);
  const asked = Date.now();
  const health = await call(url, 'GET', '/health/ready');
  const { log } = health.body['checks'] as { log: { position: number } };
  if (health.status === 200) checkCurrent('health', log.position, asked, null);
  else admit('health');

  const { headers } = await call(url, 'GET', '/parties?limit=1', { token: town.zara.token });
  checkCurrent('JSON', Number(headers.get('biolithic-position')), asked, headers.get(STALE));
  if (headers.has(STALE)) admit('json');

  const { text, html } = await new Browser(url, { authorization: `Bearer ${town.zara.token}` }).open('/');
  if (text.includes('This page may be out of date')) admit('page');
  else checkCurrent('Today', Number(/data-position="(\d+)"/.exec(html)![1]), asked, null);
}

async function isCurrent({ url }: ServiceHere): Promise<boolean> {
  const { status, headers } = await call(url, 'GET', '/health/ready');
  return status === 200 && !headers.has(STALE);
}

test('through dropped packets, resets and a deposed leader, nothing is lost or doubled, and nothing pretends', async () => {
  const names = Object.keys(FAULTS) as (keyof typeof FAULTS)[];
  const plan = fc.record({
    faults: fc.shuffledSubarray(names, { minLength: names.length }),
    routes: fc.array(fc.nat(1), { minLength: 200, maxLength: 200 }),
    pauses: fc.array(fc.nat(300), { minLength: 50, maxLength: 50 }),
  });
  const { faults, routes, pauses } = (await fc.sample(fc.noBias(plan), { seed: SEED, numRuns: 1 }))[0]!;
  const sent: string[] = [];
  let tries = 0;
  let isOver = false;
  const repeat = async (step: () => Promise<void>): Promise<void> => {
    for (let round = 0; !isOver; round += 1) await step().then(() => sleep(100 + pauses[round % pauses.length]!));
  };
  const write = (nextReplica: () => number) =>
    repeat(() => register(sent[sent.push(`Dealer ${randomUUID()}`) - 1]!, nextReplica));
  const anyReplica = () => routes[tries++ % routes.length]!;
  // One writer keeps to the healthy replica, so that the other has something to miss.
  const traffic = Promise.all([
    ...[() => 0, anyReplica, anyReplica, anyReplica].map(write),
    ...replicas.map((_, replica) => repeat(() => look(replica))),
  ]);

  try {
    for (const fault of faults) {
      const before = acknowledged.length;
      await until(() => acknowledged.length > before + 10, 'traffic');
      admitted.clear();
      FAULTS[fault].begin();
      await until(() => admitted.size === 4, `with ${fault}, health, JSON, pages and commands all admit it`);
      await FAULTS[fault].end();
      await until(() => isCurrent(replicas[CUT_OFF]!), `after ${fault}, the replica is ready`);
    }
  } finally {
    isOver = true;
    network.heal();
  }
  await traffic;

  expect(untruths).toEqual([]);
  const logs = replicas.map(({ service }) => service.stores.log);
  await until(() => new Set(logs.map((log) => log.head().chain)).size === 1, 'both replicas have one history');
  const registered = logs[CUT_OFF]!.readAll(0).filter((one) => !one.void && one.type.includes('party-registered'));
  expect(registered.map(({ position, data }) => ({ name: (data as { name: string }).name, position }))).toEqual(
    acknowledged.map(({ name, position }) => ({ name, position })).toSorted((a, b) => a.position - b.position),
  );
  expect(acknowledged).toHaveLength(sent.length);
}, 300_000);
