// An operator's own projection: what it is served with, who may read it, and that no file stops the town.
import { readFileSync } from 'node:fs';
import { isAlwaysConfidential } from '#engine/runtime/views/own/file.ts';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { loadsProjection, writeProjections } from '../support/own-projection.ts';
import { Replicas } from '../support/replicas.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';
import { TestTown } from '../support/town.ts';
import { until } from '../support/until.ts';

const EVERYTHING = `export default {
  tables: { seen: { event: 'text' }, gone: {} },
  on: Object.fromEntries(NAMES.map((name) => [name, (event, { seen, gone }) => {
    seen.put(String(event.position), { event: JSON.stringify(event) });
    gone.delete('never there');
  }])),
  query: { table: 'seen' },
};`;

/** Rows without ids, with a person's in a column, and with a lot's in the key. */
const openToKeys = (key: string, note: string) => `export default {
  tables: { loads: { at: 'text', note: 'text' } },
  on: { 'custody.lot-registered.v1': ({ position, time, actor, data }, { loads }) => loads.put(${key}, { at: time, note: ${note} }) },
  query: { table: 'loads', filters: ['note'], readKeys: true },
};`;

/** Each file, whether it loads, and what `status` says after the file's name. */
const FAULTY: readonly [name: string, code: string, loads: boolean, reason: RegExp][] = [
  ['throws', loadsProjection({ first: 'null.weight;' }), true, /:6: Cannot read .*\(in custody.lot-registered.v1\)/],
  ['exits', loadsProjection({ first: 'process.exit(0);' }), true, /:6: a projection must not call process.exit/],
  ['hangs', loadsProjection({ first: 'for (;;);' }), true, /:5: .* still running after 10 s \(in custody.lot-/],
  ['mistyped', loadsProjection({ first: 'quantity.unit = 7;' }), true, /:8: loads.unit takes text, not 7/],
  ['later', loadsProjection({ first: 'setTimeout(() => null.weight);' }), true, /:6: Cannot read/],
  ['misspelt', loadsProjection({ event: 'custody.lot-registred.v1' }), false, /:5: .*use custody.lot-registered.v1/],
  ['private', loadsProjection({ event: 'community.signed-in.v1' }), false, /:5: not every member may read/],
  [
    'promises',
    loadsProjection({ first: 'return Promise.resolve();' }),
    true,
    /:5: a handler must not return a promise/,
  ],
  ['partial', loadsProjection({ first: 'loads.put(lot, { material });' }), true, /:6: the row has no unit/],
  ['unreadable', loadsProjection({ first: 'let let = ;' }), false, /:6: /],
  ['empty', '', false, /: it must `export default/],
  ['waits', loadsProjection({ top: 'await new Promise(() => {});' }), false, /: it waits for something/],
  ['spins', loadsProjection({ top: 'for (;;);' }), false, /: it was still loading after 10 s/],
  ['async', loadsProjection().replace('on: {', 'on: { async'), false, /:5: .* not async/],
  ['keys', openToKeys('time', 'time').replace('true', "'no'"), false, /:4: readKeys must be true or false/],
  ['float', loadsProjection().replace("'integer'", "'real'"), false, /:2: amount must be text, integer or boolean/],
];

const files = temporaryDirectory();
afterAll(() => files.remove());

describe('a projection of one’s own', () => {
  let town: TownWithYard;
  let glass: string;
  const get = (path: string, token = town.mara.token) =>
    fetch(town.url + path, { headers: token ? { authorization: `Bearer ${token}` } : {} });
  const head = async () => (await get('/events?limit=1')).headers.get('biolithic-position');
  const read = async (path: string) => (await get(`${path}&waitFor=${await head()}`)).json();
  const amounts = async (query: string) =>
    (await read(`/projections/loads?${query}`)).rows.map(({ amount }: { amount: number }) => amount);

  beforeAll(async () => {
    const { catalogue } = await import('#registry.ts');
    const names = catalogue.types().filter((type) => !isAlwaysConfidential(catalogue, type));
    const argv = writeProjections(files.path, {
      'Loads.ts': loadsProjection({ top: 'setInterval(() => {}, 1000);' }),
      'open.mts': openToKeys('String(position)', "'=1+1'"),
      'people.mts': openToKeys('String(position)', '`by ${actor}`'),
      'lots.mts': openToKeys('data.lot', "''"),
      'busy-hours.mts': readFileSync(new URL('../../examples/busy-hours.mts', import.meta.url), 'utf8'),
      'everything.js': EVERYTHING.replace('NAMES', JSON.stringify(names.map((one) => catalogue.publishedNameOf(one)))),
    });
    town = await openTownWithYard({ argv });
    glass = await town.material('Glass');
    await town.lot(glass, 40);
  });
  afterAll(() => town.close());

  test('follows the log, and answers filters, pages and the past', async () => {
    const before = await head();
    await town.lot(glass, 70);
    await town.lot(await town.material('Cans'), 80);
    expect(await amounts('limit=9')).toEqual([40, 70, 80]);
    expect(await amounts(`material=${glass}&heavy=true`)).toEqual([70]);
    expect([await amounts('heavy=false'), await amounts('amount=80')]).toEqual([[40], [80]]);
    expect(await amounts(`asOf=${before}`)).toEqual([40]);
    expect(await amounts(`cursor=${(await read('/projections/loads?limit=2')).next}`)).toEqual([80]);
    for (const wrong of ['unit=KGM', 'amount=x', 'amount=1e30', 'heavy=maybe', 'cursor=x'])
      expect([wrong, (await get(`/projections/loads?${wrong}`)).status]).toEqual([wrong, 400]);
  });

  test('is a spreadsheet, with the names of people and its own columns untouched', async () => {
    const [headings, first] = (await (await get('/projections/loads.csv')).text()).split('\r\n');
    expect(headings).toBe('Material,Unit,Amount,Heavy,By,By (id),Key,Since');
    expect(first).toContain(`${glass},KGM,40,no,Kim,${town.kim.id}`);
    expect((await get('/projections/loads.xlsx')).status).toBe(200);
  });

  test('is for members, and is in the reference', async () => {
    const statuses = [await get('/projections/loads', ''), await get('/projections/loads', town.rana.token)];
    expect(statuses.map(({ status }) => status)).toEqual([401, 403]);
    const page = await fetch(`${town.url}/projections/loads`, {
      headers: { authorization: `Bearer ${town.mara.token}`, accept: 'text/html' },
    });
    expect(await page.text()).toMatch(/>Key<.*>Material<.*>By</);
    expect(await (await get('/docs/feed')).text()).toContain('id="ProjectionController.loads"');
    const { paths } = await (await get('/openapi.json')).json();
    expect(JSON.stringify(paths['/projections/loads'].get.parameters)).toContain('heavy');
  });

  test('is open to a read key if its file says so, and never gives it an id', async () => {
    const key = (await town.does(town.zara, 'POST /access-keys', { kind: 'read', name: 'Foyer' })).body[
      'secret'
    ] as string;
    const { rows } = await read('/projections/open?limit=9');
    expect(await (await get('/projections/open', key)).json()).toEqual({ rows });
    for (const name of ['people', 'lots']) await read(`/projections/${name}?limit=1`);
    for (const ending of ['', '.csv', '.xlsx']) {
      const paths = ['open', 'loads', 'people', 'lots'].map((name) => `/projections/${name}${ending}`);
      const replies = await Promise.all([...paths, `${paths[0]}?note=${town.kim.id}`].map((path) => get(path, key)));
      expect(replies.map(({ status }) => status)).toEqual([200, 403, 403, 403, 403]);
    }
    expect([
      (await get('/projections/open', '')).status,
      (await get('/projections/open', town.rana.token)).status,
    ]).toEqual([401, 403]);
  });

  test('keeps a time in a text as it is in CSV, and runs no formula', async () => {
    const { rows } = await read('/projections/open?limit=1');
    expect(await (await get('/projections/open.csv')).text()).toContain(`\r\n${rows[0].at},'=1+1,`);
  });

  test('of the example counts a load when it came, and no opening stock', async () => {
    const { kim, community, place } = town;
    const load = {
      material: glass,
      quantity: { amount: '9', unit: 'KGM' },
      owner: community,
      custodian: community,
      place,
    };
    const late = { ...load, provenance: 'Street', occurredAt: '2147-02-26T07:30:00Z' };
    await town.does(kim, 'POST /intakes', late);
    await town.does(kim, 'POST /intakes', { ...late, isOpeningStock: true });
    expect((await read('/projections/busy-hours?weekday=Sunday')).rows).toMatchObject([{ hour: 7, loads: 1 }]);
  });

  test('gets the events of a member’s feed, apart from those that are only hers', async () => {
    const feedOf = async (token: string) => (await (await get('/events', token)).text()).trim().split('\n');
    const [mara, kim, steward] = await Promise.all([town.mara, town.kim, town.zara].map(({ token }) => feedOf(token)));
    const seen = (await read('/projections/everything?limit=500')).rows.map(({ event }: { event: string }) => event);
    expect(seen).toEqual(mara!.filter((line) => kim!.includes(line)));
    expect(steward!.length).toBeGreaterThan(seen.length);
  });

  test('a filter on the feed needs one name that exists, and a header has the others', async () => {
    for (const route of ['events', 'feed'])
      for (const wrong of ['community.fonded.v2', 'community.founded.v1']) {
        const refused = await get(`/${route}?types=${wrong}`);
        expect([refused.status, await refused.text()]).toEqual([400, expect.stringContaining('community.founded.v2')]);
      }
    const mixed = await get('/events?types=community.founded.v2,yard.swept.v1');
    expect(mixed.headers.get('biolithic-unknown-types')).toBe('yard.swept.v1');
    expect(await mixed.text()).toContain('community.founded.v2');
  });
});

test('two replicas on EventStoreDB each build the same rows', async () => {
  const code = loadsProjection({
    event: 'community.founded.v2',
    first: "lot = 'one'; material = by; quantity = { amount: 1, unit: '' };",
  });
  const replicas = await Replicas.start(0, writeProjections(files.path, { 'shared.mts': code }));
  try {
    const [first] = replicas.services;
    const { zara } = await TestTown.found(
      { url: first!.url, founderToken: () => first!.service.issuer!.firstFounderToken(replicas.in({ days: 1 })) },
      {},
    );
    const waitFor = first!.service.stores.log.head().position;
    for (const url of replicas.urls) {
      const reply = await fetch(`${url}/projections/shared?waitFor=${waitFor}`, {
        headers: { authorization: `Bearer ${zara.token}` },
      });
      expect(await reply.json()).toMatchObject({ rows: [{ key: 'one', by: zara.id }] });
    }
  } finally {
    await replicas.close();
  }
});

describe('a faulty file', () => {
  let town: TownWithYard;
  beforeAll(async () => {
    const argv = writeProjections(files.path, Object.fromEntries(FAULTY.map(([name, code]) => [`${name}.mts`, code])));
    town = await openTownWithYard({ argv });
    await town.lot(await town.material('Glass'), 40);
  });
  afterAll(() => town.close());

  test.each(FAULTY)('%s, which status explains while the town goes on', async (name, _, loads, reason) => {
    const status = () => town.service.service.stores.projections.status().find((one) => one.name === `own-${name}`);
    await until(() => status()?.state === 'failed');
    expect(status()?.reason).toMatch(new RegExp(`${name}.mts${reason.source}`));
    const headers = { authorization: `Bearer ${town.mara.token}` };
    expect((await fetch(`${town.url}/projections/${name}`, { headers })).status).toBe(loads ? 503 : 404);
    expect((await fetch(`${town.url}/health/ready`)).status).toBe(200);
  });
});
