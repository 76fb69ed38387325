// A filter that names something unknown is refused, so that an empty list always means that nothing matches.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Browser, browserOf } from '../support/plain-browser.ts';
import { call } from '../support/requests.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

let town: TownWithYard;
let copper: string, beforeCopper: number;
const NOBODY = randomUUID();

beforeAll(async () => {
  town = await openTownWithYard();
  beforeCopper = await town.head();
  copper = await town.material('Copper');
  await town.lot(copper, 10);
});
afterAll(() => town.close());

const UNKNOWN: Record<string, string> = {
  ...Object.fromEntries(['material', 'materials', 'protocol'].map((name) => [name, 'coper'])),
  ...Object.fromEntries(
    'party owner custodian holder buyer facility proposer reader person member place'
      .split(' ')
      .map((name) => [name, NOBODY]),
  ),
};

test('every route refuses each such filter by name, and its document says so', async () => {
  const { paths } = (await (await fetch(`${town.service.url}/openapi.json`)).json()) as {
    paths: Record<string, { get?: { parameters?: { name: string; in: string }[] } }>;
  };
  const filters = Object.entries(paths).flatMap(([path, { get }]) =>
    (get?.parameters ?? [])
      .filter((one) => one.in === 'query' && one.name in UNKNOWN)
      .map(({ name }) => ({ path, name, get })),
  );
  expect(filters.length).toBeGreaterThan(35);
  for (const { path, name, get } of filters) {
    const { body } = await call(town.service.url, 'GET', `${path}?${name}=${UNKNOWN[name]}`, {
      token: town.zara.token,
    });
    expect([path, body]).toMatchObject([
      path,
      { name: 'UnknownFilter', details: { filter: name, value: UNKNOWN[name] } },
    ]);
    expect(JSON.stringify(get)).toContain('UnknownFilter');
  }
});

test.each([
  '/balances.csv?material=coper',
  '/sales.xlsx?material=coper',
  '/record?about=material:coper',
  `/record?by=${NOBODY}`,
  '/breaches?about=coper',
  `/transfers?to=${NOBODY}`,
  `/transfers/unexplained?from=${NOBODY}`,
])('so does %s', async (path) => {
  await town.refuses('UnknownFilter', town.kim, `GET ${path}`);
});

test.each([
  '/lots?material=coper',
  '/lots?material=coper&material=coper',
  '/sales?buyer=coper',
  '/dashboard?material=coper',
  '/refused-requests?protocol=coper',
])('the page %s says what it did not find', async (path) => {
  const { status, text } = await (await browserOf(town.service, town.kim.id)).open(path);
  expect([status, text]).toEqual([404, expect.stringContaining('There is no “coper” here')]);
});

test('a filter that a form left open is no filter', async () => {
  expect((await (await browserOf(town.service, town.kim.id)).open('/lots?material=&owner=')).text).toContain('10 kg');
});

test('to an outsider, our people and places look like those that do not exist', async () => {
  for (const filter of [`custodian=${town.kim.id}`, `place=${town.place}`, `custodian=${NOBODY}`, `place=${NOBODY}`])
    await town.refuses('UnknownFilter', town.rana, `GET /lots?${filter}`);
  for (const filter of [`owner=${town.meridian}`, `owner=${town.community}`, `material=${copper}`])
    expect(await town.reads(town.rana, `/lots?${filter}`)).toMatchObject({ rows: [] });
});

test('a member who is signed out is asked to sign in, whatever the filter', async () => {
  for (const id of [town.kim.id, NOBODY])
    expect((await new Browser(town.service.url).open(`/movements?party=${id}`)).location).toMatch(/^\/sign-in/);
});

test('something that came later is simply empty', async () => {
  expect(await town.reads(town.kim, `/balances?material=${copper}&asOf=${beforeCopper}`)).toEqual({ rows: [] });
  expect(await town.reads(town.kim, `/dashboard?material=${copper}&asOf=${beforeCopper}`)).toMatchObject({
    custody: { materials: [] },
  });
  await town.refuses('UnknownFilter', town.kim, `GET /balances?material=coper&asOf=${beforeCopper}`);
});
