// An id in capitals is the same id, wherever a request has it. Free text and secrets keep their case.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import Fastify from 'fastify';
import { FORM, installFormParsers } from '#engine/http/requests/form-body.ts';
import { lowerIdsOfRequests } from '#engine/http/requests/id-case.ts';
import { routesOf, type ApiDescription } from '../../support/openapi.ts';
import { writeProjections } from '../../support/own-projection.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { temporaryDirectory } from '../../support/temporary.ts';
import { kg, openTownWithYard } from '../../support/town-builders.ts';

const IDS = /[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/g;
const inCapitals = <T>(value: T): T => JSON.parse(JSON.stringify(value).replace(IDS, (id) => id.toUpperCase()));

const TICKET = randomUUID().toUpperCase();
const TICKETS = `export default {
  tables: { loads: { lot: 'text', ticket: 'text' } },
  on: { 'custody.lot-registered.v1': ({ data: { lot, ticket } }, { loads }) => loads.put(lot, { lot, ticket: ticket ?? '' }) },
  query: { table: 'loads', filters: ['lot', 'ticket'] },
};`;

const files = temporaryDirectory();
let town: Awaited<ReturnType<typeof openTownWithYard>>;
let glass: string;
let lot: string;
let proposal: string;

function newLoad(more: object = {}) {
  const { community, place } = town;
  return {
    material: glass,
    quantity: kg(40),
    owner: community,
    custodian: community,
    place,
    provenance: 'Quay',
    ...more,
  };
}

beforeAll(async () => {
  town = await openTownWithYard({
    rules: { delegation: { allowed: true, topics: [] } },
    argv: writeProjections(files.path, { 'tickets.js': TICKETS }),
  });
  glass = await town.material('Glass');
  lot = await town.makes(town.kim, 'POST /intakes', newLoad({ ticket: TICKET, provenance: TICKET }));
  proposal = await town.proposal('home', [
    { kind: 'untouchable', id: 'kept', materials: [glass], parties: [town.loom] },
  ]);
  await town.passes({});
});
afterAll(async () => {
  await town.close();
  files.remove();
});

test('every read of the API answers alike, whichever case its path and filters have', async () => {
  const { community, place, meridian, kim } = town;
  const ids: Record<string, string> = {
    lot,
    proposal,
    place,
    site: place,
    about: lot,
    party: meridian,
    person: kim.id,
  };
  const reads = routesOf(await town.reads<ApiDescription>(kim, '/openapi.json')).filter(
    ({ method, path }) => method === 'get' && path !== '/feed',
  );
  const urls = reads.flatMap(({ path, operation }) => {
    const filled = path.replaceAll(/\{(\w+)\}/g, (whole, name: string) => ids[name] ?? whole);
    if (filled.includes('{')) return [];
    const filters = operation.parameters
      .filter((one) => one.in === 'query' && (one.schema['format'] === 'uuid' || one.name in ids))
      .map(({ name }) => `${filled}?${name}=${ids[name] ?? community}`);
    return filled === path ? filters : [filled, ...filters];
  });
  const answerTo = async (url: string) => {
    const { status, body } = await town.tries(kim, `GET ${url}`);
    return { status, body: status === 200 ? body : body['name'] };
  };
  expect(urls.length).toBeGreaterThan(50);
  for (const url of urls) expect([url, await answerTo(inCapitals(url))]).toEqual([url, await answerTo(url)]);
  expect(await town.reads(kim, inCapitals(`/lots?owner=${community}`))).toMatchObject({
    rows: expect.arrayContaining([expect.objectContaining({ key: lot })]),
  });
});

test('so do pages', async () => {
  const browser = await browserOf(town.service, town.kim.id);
  for (const url of [
    `/lots/${lot}`,
    `/lots?custodian=${town.loom}`,
    `/proposals/${proposal}`,
    `/record?about=${lot}`,
  ]) {
    const { status, text } = await browser.open(inCapitals(url));
    expect([url, status, text]).toEqual([url, 200, (await browser.open(url)).text]);
  }
});

test('a command records its ids in lower case, and is the same command when it is resent that way', async () => {
  const { kim, rana, meridian, loom } = town;
  const [sold, merged, heap] = [await town.lot(glass, 5), await town.lot(glass, 6), await town.lot(glass, 7)];
  const clauses = [
    { kind: 'untouchable', id: 'kept', materials: [glass], parties: [meridian] },
    { kind: 'allocation', id: 'shared', materials: [glass], shares: [{ to: loom, share: { n: 1, d: 2 } }], days: 30 },
  ];
  const measure = { kind: 'adopt-protocol', protocol: 'ours', clauses };
  const commands = [
    [kim, 'POST /intakes', newLoad(), {}],
    [kim, 'POST /sales', { to: meridian, lines: [{ lot: sold }] }, {}],
    [kim, `POST /lots/${heap}/merges`, { lots: [merged] }, {}],
    [kim, 'POST /proposals', { title: 'Ours', prose: 'It stays.', measure }, {}],
    [kim, `PUT /delegations/proposal.${proposal}`, { to: town.zara.id }, {}],
    [rana, 'POST /requests', { party: meridian, lot: heap, purpose: 'Resale' }, { 'biolithic-on-behalf-of': meridian }],
  ] as const;
  for (const [who, request, body, headers] of commands) {
    const key = randomUUID();
    const first = await town.does(who, inCapitals(request), inCapitals(body), { key, headers: inCapitals(headers) });
    const again = await town.does(who, request, body, { key, headers });
    expect(JSON.stringify(first.body)).not.toMatch(/[\dA-F]{8}(-[\dA-F]{4}){3}-[\dA-F]{12}/);
    expect([request, again.body['position']]).toEqual([request, first.body['position']]);
  }
});

test('a list that has one id in both cases has a repeat', async () => {
  const lots = [lot, lot.toUpperCase()];
  await town.refuses('MalformedRequest', town.kim, `POST /lots/${await town.lot(glass, 1)}/merges`, { lots });
});

test('a form may send an id in capitals', async () => {
  const browser = await browserOf(town.service, town.kim.id);
  expect((await browser.send('/places', { name: 'Loft', party: town.community.toUpperCase() })).status).toBe(303);
  expect(await town.reads(town.kim, '/places')).toMatchObject({
    rows: expect.arrayContaining([expect.objectContaining({ name: 'Loft', party: town.community })]),
  });
});

test('free text that is a UUID keeps its case, in a body and in a search', async () => {
  const taken = await town.makes(town.kim, 'POST /intakes', inCapitals(newLoad({ provenance: TICKET })));
  expect(await town.reads(town.kim, `/lots/${taken}`)).toMatchObject({ owner: town.community, provenance: TICKET });
  const browser = await browserOf(town.service, town.kim.id);
  expect((await browser.open(`/search?q=${TICKET}`)).html).toContain(`value="${TICKET}"`);
});

test('a route gets secrets as they were sent, and ids in lower case, also in the names of a form’s fields', async () => {
  const server = Fastify();
  installFormParsers(server);
  lowerIdsOfRequests(server);
  server.post('/:lot/:secret', { config: { [FORM]: 'fields' } }, ({ params, query, body, headers }) => ({
    ...params,
    ...query,
    body,
    party: headers['biolithic-on-behalf-of'],
  }));
  const response = await server.inject({
    method: 'POST',
    url: `/${TICKET}/${TICKET}.aB?key=${TICKET}&lots=${TICKET}&lots=${TICKET}`,
    headers: { 'content-type': 'application/x-www-form-urlencoded' },
    payload: `notes.${TICKET}=${TICKET}&on-behalf-of=${TICKET}`,
  });
  const id = TICKET.toLowerCase();
  expect(response.json()).toEqual({
    lot: id,
    secret: `${TICKET}.aB`,
    key: TICKET,
    lots: [id, id],
    body: { notes: { [id]: TICKET } },
    party: id,
  });
});

test('an Idempotency-Key in another case is another key', async () => {
  const takeIn = (key: string) => town.makes(town.kim, 'POST /intakes', newLoad(), { key });
  expect(await takeIn(TICKET)).not.toBe(await takeIn(TICKET.toLowerCase()));
});

test('a projection of our own finds an id in capitals, and free text as it was written', async () => {
  for (const filter of [`lot=${lot.toUpperCase()}`, `ticket=${TICKET}`])
    expect(await town.reads(town.kim, `/projections/tickets?${filter}`)).toMatchObject({ rows: [{ lot }] });
});
