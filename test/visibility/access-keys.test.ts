// Tries a screen link, a read key and a device's key on every route of the router, pages and forms included.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { strFromU8, unzipSync } from 'fflate';
import { listRoutes, type ApiRoute } from '#engine/http/openapi/api-routes.ts';
import { createLogger } from '#engine/http/operations/logger.ts';
import { MEASURES } from '#chronicle/dashboards/measures.ts';
import { browserOf } from '../support/plain-browser.ts';
import { quickRequest, type QuickReply } from '../support/quick-request.ts';
import { SimulatedService } from '../support/simulated-service.ts';
import { foundTown, kg } from '../support/town-builders.ts';
import { addCast, CAST_RULES, FOUNDER_NAMES, FULL_NAMES, type TownWithCast } from '../support/town-with-cast.ts';

const READS = ['/balances', '/dashboard', '/materials', '/protocols', '/series'];
/** These ignore whatever credentials are sent, and answer as to a visitor. */
const EMBEDS = ['/embed/custody', '/embed/protocols'];
const PAGE = { accept: 'text/html' };
const PLACE = 'Quibbleshed';
const LOCATION = 'Quibblecorner';

let town: TownWithCast;
let routes: readonly ApiRoute[];
let screen: string;
let read: string;
let custodyKey: string;
let defenceKey: string;
let place: string;
let logged = '';

const get = (path: string, headers: Readonly<Record<string, string>> = {}): Promise<QuickReply> =>
  quickRequest(town.url + path, { method: 'GET', headers });
const bearing = (secret: string) => ({ authorization: `Bearer ${secret}` });

/** Gives people a part in everything that a key can read: as holders, a guardian, a witness and the subject of a vote. */
async function fillTown(): Promise<void> {
  const { zara, mira, goro, kaito, merle, community, works, meridian, makes, does } = town;
  await town.addsMaterial('hemp');
  const clauses = ['kept', 'paused'].map((id) => ({
    kind: 'untouchable',
    id,
    materials: ['hemp'],
    parties: 'all-external',
  }));
  await town.approves({ kind: 'adopt-protocol', protocol: 'hemp-stays', clauses });
  await does(goro, 'POST /protocols/hemp-stays/clauses/paused/suspension', { ground: 'endangers-people' });
  place = await makes(kaito, 'POST /places', { name: PLACE, party: community });
  const load = { material: 'hemp', quantity: kg(100), method: 'weighed', provenance: 'collected', model: 'segregated' };
  const lot = await makes(kaito, 'POST /lots', { ...load, owner: community, custodian: community, location: LOCATION });
  await does(kaito, `POST /lots/${lot}/moves`, { place });
  const offer = { to: meridian, passes: 'custody' };
  await town.refuses('DeniedByProtocol', mira, `POST /lots/${await town.ownLot('hemp', mira)}/offers`, offer);
  await town.refuses('DeniedByProtocol', merle, 'POST /requests', { party: meridian, lot, purpose: 'Rope' });
  for (const where of [{ facility: works }, { site: place }])
    await does(mira, 'POST /sabotage', { ...where, statement: `The lock at ${LOCATION} is cut.`, evidence: [] });
  await town.votes(
    await town.frozen('A new chronicler', { kind: 'grant-role', person: mira.id, role: 'chronicler' }),
    'yes',
    [zara],
  );
  await town.passes({ minutes: 5 });
}

beforeAll(async () => {
  const logger = createLogger('debug', { write: (line) => (logged += line) });
  town = await addCast(await foundTown(await SimulatedService.open({ logger }), CAST_RULES, FOUNDER_NAMES));
  await fillTown();
  const create = async (kind: string, more = {}) =>
    (await town.does(town.zara, 'POST /access-keys', { kind, name: 'Library', ...more })).body['secret'] as string;
  [screen, read] = [await create('screen'), await create('read')];
  custodyKey = await create('read', { readsCustody: true });
  defenceKey = await create('read', { readsDefence: true });
  routes = listRoutes(town.service.service.edge.app);
});
afterAll(() => town.close());

/** The routes that do anything but refuse the key. No answer may repeat its secret. */
async function routesOpenedBy(secret: string, query: string, headers: Readonly<Record<string, string>>) {
  const opened: string[] = [];
  for (const { method, path, metadata } of routes) {
    // An open feed never ends, but a bad position is refused only after the key is admitted.
    const resuming = path === '/feed' ? { 'last-event-id': 'none' } : {};
    const { status, text } = await quickRequest(town.url + path.replace(/\{\w+\}/g, randomUUID()) + query, {
      method: method.toUpperCase(),
      headers: {
        ...headers,
        ...resuming,
        ...(metadata.forBrowsers ? PAGE : {}),
        'idempotency-key': randomUUID(),
        'sec-fetch-site': 'same-origin',
      },
    });
    const isRefused = status === 403 && /screen link or read key does not open this/i.test(text);
    if (!isRefused) opened.push(`${method} ${path}${metadata.forBrowsers ? ' as a page' : ''}`);
    if (status !== 200) expect(text).not.toContain(secret);
  }
  return opened.toSorted();
}

/** The reads that are open to visitors, and give a read key no more. */
const listPublicReads = (): string[] =>
  routes
    .filter(({ method, access }) => method === 'get' && access?.to === 'public')
    .filter(({ metadata }) => !metadata.forBrowsers && metadata.accessKeys !== 'read')
    .map(({ path }) => path);

function privateWordsIn(text: string): string[] {
  const people = Object.values(town.people).map(({ id }) => id);
  const names = Object.values(FULL_NAMES).flatMap((name) => name.split(' ', 1));
  return [...people, ...names, place, PLACE, LOCATION].filter((word) => text.includes(word));
}

/** The text of a read in each of its formats. */
async function readInEveryFormat(path: string, query: string, key = read): Promise<string> {
  const json = await get(path + query, bearing(key));
  const csv = await get(`${path}.csv${query}`, bearing(key));
  const workbook = await fetch(`${town.url}${path}.xlsx${query}`, { headers: bearing(key) });
  expect([path + query, json.status, csv.status, workbook.status]).toEqual([path + query, 200, 200, 200]);
  const sheets = Object.values(unzipSync(new Uint8Array(await workbook.arrayBuffer())));
  return [json.text, csv.text, ...sheets.map((part) => strFromU8(part))].join('\n');
}

test('a read key opens the figures, the materials and all public data, and no page or command', async () => {
  expect(routes.map(({ path }) => path)).toEqual(expect.arrayContaining(['/feed', '/embed/custody', '/sign-out']));
  const opened = [
    ...READS,
    '/protocols/{protocol}',
    '/protocols/{protocol}/since-the-vote',
    '/barriers/{barrier}/since-the-vote',
    ...listPublicReads(),
    ...EMBEDS.map((path) => `${path} as a page`),
  ];
  expect(await routesOpenedBy(read, '', bearing(read))).toEqual(opened.map((path) => `get ${path}`).toSorted());
  for (const path of EMBEDS)
    expect((await get(path, { ...bearing(read), ...PAGE })).text).toBe((await get(path, PAGE)).text);
  for (const path of READS) expect((await get(path, { ...bearing(read), ...PAGE })).status).toBe(403);
  expect((await quickRequest(`${town.url}/balances`, { method: 'HEAD', headers: bearing(read) })).status).toBe(200);
});

test('on public routes a read key gets exactly what a visitor gets, even beside a steward’s cookie', async () => {
  const { cookie } = await browserOf(town.service, town.zara.id);
  const paths = listPublicReads().filter((path) => !/\{|^\/(feed|metrics|health)/.test(path));
  expect(paths).toEqual(expect.arrayContaining(['/proposals', '/community', '/events']));
  const seen = ({ status, text }: QuickReply) => (status === 200 ? text : status);
  for (const path of [...paths, '/proposals.csv'])
    expect([path, seen(await get(path, { ...bearing(read), cookie }))]).toEqual([path, seen(await get(path))]);
  const feed = await fetch(`${town.url}/feed?positions=true`, { headers: bearing(read) });
  await feed.body?.cancel();
  expect(feed.status).toBe(200);
});

test('a screen link opens only the wall, even in the browser of a steward', async () => {
  const { cookie } = await browserOf(town.service, town.zara.id);
  expect(await routesOpenedBy(screen, `?wall&key=${screen}`, { cookie })).toEqual(['get / as a page']);
  for (const query of ['', 'wall&asOf=5&', 'wall&at=2147-03-01T09:00&'])
    expect((await get(`/?${query}key=${screen}`, { ...PAGE, cookie })).status).toBe(403);
  const { status, text } = await get(`/?wall&key=${screen}`, { ...PAGE, cookie });
  expect([status, privateWordsIn(text)]).toEqual([200, []]);
  expect(text).toContain('200 kg');
});

test('neither kind works in the other’s place', async () => {
  const tries = [
    get(`/balances?key=${read}`),
    get(`/?wall&key=${read}`, PAGE),
    get('/balances', bearing(screen)),
    get('/?wall', { ...bearing(screen), ...PAGE }),
  ];
  expect((await Promise.all(tries)).map(({ status }) => status)).toEqual([403, 403, 403, 403]);
});

test('what a read key opens beyond the public data names no person and no place, in any format', async () => {
  const asked = [
    ...['/balances', '/dashboard', '/materials', '/protocols'].map((path) => [path, ''] as const),
    ['/protocols', '?state=suspended'],
  ] as const;
  for (const [path, query] of asked)
    expect([path, privateWordsIn(await readInEveryFormat(path, query))]).toEqual([path, []]);
  const paused = await get('/protocols/hemp-stays', bearing(read));
  expect([paused.text.includes('endangers-people'), privateWordsIn(paused.text)]).toEqual([true, []]);
  let answered = 0;
  for (const measure of MEASURES)
    for (const by of ['material', 'protocol', 'party']) {
      const { status, text } = await get(`/series?measure=${measure}&by=${by}&step=year`, bearing(read));
      answered += Number(status === 200);
      expect([measure, by, privateWordsIn(text)]).toEqual([measure, by, []]);
    }
  expect(answered).toBeGreaterThan(10);
  expect(privateWordsIn(await readInEveryFormat('/series', '?measure=blockedOffers&by=party'))).toEqual([]);
});

test('a read key gets a member’s figures, but cannot ask who has the material or where', async () => {
  const { mira, reads, refuses } = town;
  const key = { id: '', token: read };
  expect(await reads(key, '/balances')).toMatchObject({ rows: [{ material: 'hemp', quantity: kg(200) }] });
  for (const path of ['/balances?material=hemp', '/series?measure=takenIn&by=material'])
    expect(await reads(key, path)).toEqual(await reads(mira, path));
  for (const filter of [`custodian=${mira.id}`, `owner=${mira.id}`, `search=${LOCATION}`])
    await refuses('MalformedRequest', key, `GET /balances?${filter}`);
  await refuses('UnknownFilter', key, `GET /balances?place=${place}`);
});

test('a key that reads custody opens two more lists than a read key, and nothing else', async () => {
  const plain = await routesOpenedBy(read, '', bearing(read));
  const opened = await routesOpenedBy(custodyKey, '', bearing(custodyKey));
  expect(opened).toEqual([...plain, 'get /holdings', 'get /siphon-attempts'].toSorted());
  const screenLink = { kind: 'screen', name: 'Hall', readsCustody: true };
  await town.refuses('OnlyReadKeysReadCustody', town.zara, 'POST /access-keys', screenLink);
});

test('it learns who holds the stock and who was refused, but of no person and no place, in any format', async () => {
  const { mira, merle, community, meridian, reads } = town;
  const key = { id: '', token: custodyKey };
  const holdings = await reads(key, '/holdings');
  expect(holdings['rows']).toEqual([
    expect.objectContaining({ quantity: { amount: '100', unit: 'KGM' }, owner: community, custodian: community }),
    expect.objectContaining({ quantity: { amount: '100', unit: 'KGM' }, owner: null, custodian: null, names: {} }),
  ]);
  expect(await reads(mira, '/holdings')).toEqual(holdings);
  expect(await reads(key, '/siphon-attempts')).toMatchObject({ rows: [{ party: meridian, actor: null }] });
  expect(await reads(mira, '/siphon-attempts')).toMatchObject({ rows: [{ party: meridian, actor: merle.id }] });
  for (const path of ['/holdings', '/siphon-attempts'])
    expect([path, privateWordsIn(await readInEveryFormat(path, '', custodyKey))]).toEqual([path, []]);
  await town.refuses('MembersOnly', merle, 'GET /holdings');
});

test('a key that reads defence opens two more lists than a read key, and nothing else', async () => {
  const plain = await routesOpenedBy(read, '', bearing(read));
  const opened = await routesOpenedBy(defenceKey, '', bearing(defenceKey));
  expect(opened).toEqual([...plain, 'get /incidents', 'get /sabotage'].toSorted());
  const screenLink = { kind: 'screen', name: 'Hall', readsDefence: true };
  await town.refuses('OnlyReadKeysReadDefence', town.zara, 'POST /access-keys', screenLink);
});

test('it learns kinds, states and times, but of no person, place or statement, in any format', async () => {
  const { mira, works, reads } = town;
  const key = { id: '', token: defenceKey };
  const time = expect.stringMatching(/^\d{4}-/);
  const incident = { kind: 'sabotage', state: 'open', openedAt: time };
  expect(await reads(key, '/incidents?state=open')).toMatchObject({ rows: [incident, incident] });
  const { rows } = await reads<{ rows: Record<string, unknown>[] }>(mira, '/sabotage');
  expect(rows).toHaveLength(2);
  expect(await reads(key, '/sabotage')).toMatchObject({
    rows: rows.map(({ key: id, state, reportedAt }) => ({ key: id, state, reportedAt })),
  });
  const { name } = await reads(mira, `/parties/${works}`);
  for (const path of ['/incidents', '/sabotage']) {
    const text = await readInEveryFormat(path, '', defenceKey);
    const others = [works, name as string, 'is cut'].filter((word) => new RegExp(`\\b${word}\\b`).test(text));
    expect([path, ...privateWordsIn(text), ...others]).toEqual([path]);
  }
  expect(await reads(key, '/dashboard')).toMatchObject({
    sabotageReports: { latest: [{ facility: null }, { facility: null }] },
  });
  await town.refuses('AccessKeyNotAllowed', key, `GET /sabotage?facility=${works}`);
});

test('a device’s key opens its own route, and no other route or page, even beside a steward’s cookie', async () => {
  const { cookie } = await browserOf(town.service, town.zara.id);
  const device = (await town.does(town.zara, 'POST /devices', { site: place, name: 'Sensor' })).body[
    'secret'
  ] as string;
  const embeds = EMBEDS.map((path) => `get ${path} as a page`);
  expect(await routesOpenedBy(device, '', { ...bearing(device), cookie })).toEqual([...embeds, 'post /device-alarms']);
  for (const path of EMBEDS)
    expect((await get(path, { ...bearing(device), ...PAGE })).text).toBe((await get(path, PAGE)).text);
  expect(await routesOpenedBy(device, `?wall&key=${device}`, { cookie })).toEqual([]);
});

test('a visitor who asks right after a key gets a visitor’s answer', async () => {
  for (const path of ['/dashboard']) {
    expect((await get(path, bearing(read))).text).toContain('"200"');
    expect((await get(path)).text).not.toContain('"200"');
  }
  expect((await get(`/?wall&key=${screen}`, PAGE)).text).toContain('200 kg');
  expect((await get('/?wall', PAGE)).text).not.toContain('200 kg');
});

test('no secret is in an error page, the diagnostic log, the metrics or the event log', async () => {
  const missing = await get(`/nothing-here?key=${screen}`, PAGE);
  const events = JSON.stringify(town.service.service.stores.log.readAll((await town.head()) - 20));
  expect([missing.status, logged.includes('/balances'), events.includes('secretHash')]).toEqual([404, true, true]);
  const written = [missing.text, logged, (await get('/metrics')).text, events].join();
  expect([screen, read].filter((secret) => written.includes(secret))).toEqual([]);
});
