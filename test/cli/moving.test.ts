// A town moves from SQLite to a cluster and back, on the system clock, and the restore is killed on both ways.
// Void rows only arise on a cluster, so the town begins on one.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { verifyCaseFile } from '#history/case-files';
import { logFileIn, openLogReader, RestoreUnfinished } from '#event-log';
import { catalogue } from '#registry.ts';
import { keyShownTo } from '../support/case-file.ts';
import { TestServer } from '../support/eventstoredb-server/index.ts';
import { journey } from '../support/journey.ts';
import { Browser } from '../support/plain-browser.ts';
import { differingViews } from '../support/rebuilt.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { until } from '../support/until.ts';
import type { Townsperson } from '../support/person.ts';
import { done, type Reply } from '../support/requests.ts';
import { appendVoid } from '../support/void-append.ts';
import { TestTown } from '../support/town.ts';
import { kg } from '../support/town-builders.ts';
import { begin, biolithic } from './biolithic.ts';

journey();

const place = temporaryDirectory();
const at = (name: string): string => join(place.path, name);
let first: TestServer;
let cluster: TestServer;
let service: ServiceHere;
let kim: Townsperson;
let heap: string;
let complaint: string;
let firstSplit: Reply;
let communityKey: string;

const on = ({ connectionString }: TestServer): string[] => ['--event-log', connectionString];
const start = (data: string, server?: TestServer) =>
  startTestService({ data: at(data), argv: server ? [...on(server), '--shared'] : [] });

const asKim = (method: string, path: string, body?: object, key: string = randomUUID()) =>
  done(service.url, method, path, { token: kim.token, body, key });
const split = (key?: string) => asKim('POST', `/lots/${heap}/splits`, { parts: [kg(5), kg(10)] }, key);
const kimsBrowser = () => new Browser(service.url, { authorization: `Bearer ${kim.token}` });

beforeAll(async () => {
  [first, cluster] = [await TestServer.start(), await TestServer.start()];
  service = await start('origin', first);
  const town = await TestTown.found(service);
  kim = await town.member('Kim', ['keeper']);
  await town.addsMaterial('glass');
  heap = await town.ownLot('glass', kim);
  firstSplit = await split('the-first-split');
  await splitOnStaleGrounds();
  const meridian = await town.party('external', 'Meridian');
  const { token } = await town.representative(meridian, 'Rana');
  const lot = await town.ownLot('glass', kim);
  const offer = await asKim('POST', `/lots/${lot}/offers`, { to: meridian, passes: 'ownership-and-custody' });
  const transfer = offer.body['id'] as string;
  await done(service.url, 'POST', `/lots/${lot}/offers/${transfer}/acceptance`, { token });
  const headers = { 'content-type': 'text/plain' };
  const ticket = await done(service.url, 'POST', '/cases/evidence', { token, headers, body: 'net 90 kg' });
  const body = { lot, transfer, statement: 'It was 90 kg.', evidence: [ticket.body['hash']] };
  complaint = (await done(service.url, 'POST', '/cases', { token, body })).body['id'] as string;
  await town.until(`/cases/${complaint}`, token, ({ judges }) => judges !== null);
  communityKey = await keyShownTo(kimsBrowser());
});

afterAll(async () => {
  await service?.close();
  await Promise.all([first?.stop(), cluster?.stop()]);
  place.remove();
});

/** As a replica that loses a race: the cluster takes the events, and a broken guard makes them void. */
async function splitOnStaleGrounds(): Promise<void> {
  const { log } = service.service.stores;
  const { stream, type, data } = log.readAll((firstSplit.body['position'] as number) - 1, 1)[0]!;
  await appendVoid(first, log, { stream, events: [{ type, data }], metadata: { actor: kim.id } });
}

async function whatKimSees() {
  const paths = [`/lots/${heap}`, `/cases/${complaint}`, `/receipts/${firstSplit.body['position'] as number}`];
  return Promise.all(paths.map(async (path) => (await asKim('GET', path)).body));
}

/** Stops the service and backs it up. */
async function leave() {
  const seen = await whatKimSees();
  const { data } = service;
  await service.close();
  const backups = at(randomUUID());
  expect(await biolithic('backup', backups, '--data', data)).toMatchObject({ code: 0 });
  const log = openLogReader(logFileIn(data));
  const head = log.head();
  const rows = log.readAll(0);
  log.close();
  // Commands that race with obligations can leave more void rows.
  expect(rows.filter((row) => row.void).map(({ type }) => type)).toContain('custody.lot-split.v1');
  return { data, backup: join(backups, readdirSync(backups)[0]!), seen, head, rows };
}

async function expectTheSameTown({ data, seen, head, rows }: Awaited<ReturnType<typeof leave>>): Promise<void> {
  const { log } = service.service.stores;
  expect(log.chainAt(head.position)).toBe(head.chain);
  expect(log.readAll(0, head.position)).toEqual(rows);
  expect(await differingViews(data, undefined, log.location.file)).toEqual([]);
  expect(await whatKimSees()).toEqual(seen);
  expect((await split('the-first-split')).body).toEqual(firstSplit.body);
  const { html } = await kimsBrowser().open(`/case-files/case/${complaint}`);
  expect(() => verifyCaseFile(Buffer.from(html), communityKey, catalogue)).not.toThrow();
  expect((await split()).body['position']).toBeGreaterThan(head.position);
}

test('a replica’s backup becomes a SQLite log', async () => {
  const before = await leave();
  expect(await biolithic('restore', before.backup, '--data', at('local'))).toMatchObject({ code: 0 });
  service = await start('local');
  expect(await whatKimSees()).toEqual(before.seen);
  await split();
});

test('the town moves to a cluster, although the restore is killed midway; no service starts in between', async () => {
  const before = await leave();
  const restore = ['restore', '--move', before.backup, '--data', at('replica'), ...on(cluster)];
  const killed = begin(restore);
  const forget = cluster.store.onAppended(() => {
    if (cluster.store.records.length < before.head.position / 2) return;
    cluster.fault({ hangAfterCommit: true });
    killed.kill();
  });
  expect(await killed.ended).toMatchObject({ code: null });
  forget();
  cluster.fault({ hangAfterCommit: false });
  await expect(start('replica', cluster)).rejects.toThrow(RestoreUnfinished);
  await expect(start('second-replica', cluster)).rejects.toThrow('restore into namespace biolithic has not finished');

  const { code, stdout, stderr } = await biolithic(...restore);
  expect(stderr).toMatch(/Resuming after event \d+/);
  expect(stdout).toContain(`Chain ${before.head.chain}`);
  expect(code).toBe(0);
  service = await start('replica', cluster);
  await expectTheSameTown(before);
  const verified = await biolithic('verify', 'log', '--data', service.data, ...on(cluster));
  expect(verified.stdout).toContain('The copy is what the cluster holds');
});

test('a restore that finds the cluster filled only sets up a replica, and tells nobody of a loss', async () => {
  const { stdout } = await biolithic('backup', at('again'), '--data', service.data);
  const restored = await biolithic('restore', stdout.split(': ')[0]!, '--data', at('third-replica'), ...on(cluster));
  expect(restored).toMatchObject({ code: 0, stderr: expect.stringContaining('already holds') });
  expect(existsSync(at('third-replica/restored'))).toBe(false);
});

test('and back to SQLite, although that restore is killed too', async () => {
  const before = await leave();
  const restore = ['restore', '--move', before.backup, '--data', at('back')];
  // A pipe that nobody reads holds the restore up while it copies the keys.
  const pipe = at('back/secrets/service/.draft-push.key');
  mkdirSync(join(pipe, '..'), { recursive: true });
  execFileSync('mkfifo', [pipe]);
  const killed = begin(restore);
  await until(() => existsSync(at('back/secrets/person')));
  killed.kill();
  expect(await killed.ended).toMatchObject({ code: null });
  rmSync(pipe);
  await expect(start('back')).rejects.toThrow(RestoreUnfinished);

  expect((await biolithic(...restore)).stdout).toContain(`Chain ${before.head.chain}`);
  service = await start('back');
  await expectTheSameTown(before);
});
