// A screen link or read key ends 30 days after its holder's membership, unless a steward takes it over.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { ACCESS_KEYS_STREAM, type AccessKeyCreated, type ListedAccessKey } from '#community';
import { msOf, SimulatedClock } from '#kernel';
import { catalogue } from '#registry.ts';
import { journey } from '../../support/journey.ts';
import type { Somebody } from '../../support/person.ts';
import { Browser, browserOf } from '../../support/plain-browser.ts';
import { startTestService, type ServiceHere } from '../../support/service.ts';
import { temporaryDirectory } from '../../support/temporary.ts';
import type { TestTown } from '../../support/town.ts';
import { openTown } from '../../support/town-builders.ts';

journey();

const place = temporaryDirectory();
let town: TestTown;
let restarted: ServiceHere | undefined;
let mara: Somebody;
let office: Somebody;
let grafana: Somebody;
let foyer: Somebody;

async function createKey(by: Somebody, request: string, body: object): Promise<Somebody> {
  const { id, secret } = (await town.does(by, request, body)).body;
  return { id: String(id), token: String(secret) };
}

const endsOf = (keys: readonly ListedAccessKey[]) => Object.fromEntries(keys.map(({ name, endsAt }) => [name, endsAt]));
const readEnds = async () => endsOf(await town.reads<ListedAccessKey[]>(town.zara, '/access-keys'));
const openWall = async () => (await new Browser(town.url).open(`/?wall&key=${foyer.token}`)).status;

beforeAll(async () => {
  town = await openTown({ data: place.path, rules: { token: { days: 365 }, roleMinimum: { steward: 1 } } });
  const { iva, zara, community } = town;
  mara = await town.member('Mara', ['keeper']);
  const site = await town.makes(mara, 'POST /places', { name: 'Shed', party: community });
  office = await createKey(iva, 'POST /access-keys', { kind: 'read', name: 'Office', readsCustody: true });
  grafana = await createKey(iva, 'POST /access-keys', { kind: 'read', name: 'Grafana' });
  foyer = await createKey(iva, 'POST /access-keys', { kind: 'screen', name: 'Foyer' });
  await createKey(iva, 'POST /devices', { site, name: 'Sensor' });
  await createKey(zara, 'POST /access-keys', { kind: 'read', name: 'Depot' });
});
afterAll(async () => {
  await (restarted ?? town).close();
  place.remove();
});

test('an expelled steward’s screen links and read keys get an end, but no device’s key and nobody else’s', async () => {
  await town.decides({ kind: 'expel-member', person: town.iva.id });
  const ends = town.in({ days: 30 });
  expect(await readEnds()).toEqual({ Office: ends, Grafana: ends, Foyer: ends, Sensor: null, Depot: null });
});

test('Today asks stewards, and one of them takes a key over after a warning', async () => {
  const path = `/access-keys/${grafana.id}/takeover`;
  const [steward, member] = [await browserOf(town.service, town.oren.id), await browserOf(town.service, mara.id)];
  expect((await member.open('/')).html).not.toContain(path);
  expect((await member.send(path)).status).toBe(403);
  expect((await steward.open('/')).html).toContain(`href="${path}"`);
  expect((await steward.open(path)).text).toContain('Iva is no longer a member, and may have one.');
  expect((await steward.send(path)).status).toBe(303);
  expect((await steward.open('/')).html).not.toContain(path);
  expect((await member.open('/access-keys')).text).toMatch(/Grafana Read key, [^.]+\. Taken over by Oren\./);
  await town.refuses('AccessKeyNotEnding', town.zara, `POST ${path}`);
});

test('the others work for 30 days and no longer, and the record says why', async () => {
  await town.passes({ days: 29, hours: 23 });
  await town.does(office, 'GET /holdings');
  expect(await openWall()).toBe(200);
  await town.passes({ hours: 1 });
  await town.refuses('InvalidAccessKey', office, 'GET /holdings');
  expect(await openWall()).toBe(401);
  await town.does(grafana, 'GET /balances');
  expect(await readEnds()).toEqual({ Grafana: null, Sensor: null, Depot: null });
  const { text } = await (await browserOf(town.service, mara.id)).open('/record');
  expect(text).toContain('The screen link “Foyer” ended, because nobody took it over.');
});

test('a key that was taken over ends with its new holder, who leaves by asking for erasure', async () => {
  await town.does(town.oren, `POST /persons/${town.oren.id}/erasure-request`);
  expect(await readEnds()).toMatchObject({ Grafana: town.in({ days: 30 }) });
  await town.passes({ days: 30 });
  await town.refuses('InvalidAccessKey', grafana, 'GET /balances');
});

test('the key of somebody who left under an earlier release gets 30 days from the next start', async () => {
  const { log } = town.service.service.stores;
  const data = { accessKey: randomUUID(), kind: 'read', name: 'Old', secretHash: '0'.repeat(64) } as const;
  const created: AccessKeyCreated = { type: 'AccessKeyCreated', data };
  await log.append({
    stream: ACCESS_KEYS_STREAM,
    expected: log.streamHead(ACCESS_KEYS_STREAM)?.revision ?? 'none',
    events: [catalogue.encode(created)],
    guards: [],
    commandId: randomUUID(),
    attempt: 0,
    metadata: { actor: town.iva.id },
  });
  const [begins, ends] = [town.in({}), town.in({ days: 30 })];
  await town.close();
  restarted = await startTestService({ data: place.path, clock: new SimulatedClock(msOf(begins)) });
  const { zara } = town.at(restarted.url);
  const { body } = await zara.reads('/access-keys', restarted.service.stores.log.head().position);
  expect(endsOf(body)).toEqual({ Old: ends, Sensor: null, Depot: null });
});
