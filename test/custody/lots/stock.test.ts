// Our stock is the same in the API, on the page and in the page's download.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Somebody } from '../../support/person.ts';
import { browserOf, decodeEntities, type Browser } from '../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';

let town: TownWithYard;
let steward: Browser;
let dealer: string;
let lead: string;

beforeAll(async () => {
  town = await openTownWithYard();
  steward = await browserOf(town.service, town.zara.id);
  dealer = await town.party('external', 'Dealer');
  lead = await town.material('Lead');
  const lot = await town.lot(lead, 437);
  await town.lot(await town.material('Crates'), 0, { quantity: { amount: '30', unit: 'H87' }, method: 'counted' });
  await town.does(town.kim, 'POST /sales', { to: dealer, lines: [{ lot, quantity: kg(111) }] });
});
afterAll(() => town.close());

const listAmounts = async (path: string, who: Somebody = town.mara) =>
  (await town.reads<{ rows: { quantity: { amount: string } }[] }>(who, path)).rows.map((row) => row.quantity.amount);

test('the balances are one list without what was sold, unless one asks about its buyer', async () => {
  const { body } = await town.does(town.zara, 'POST /access-keys', { kind: 'read', name: 'Dashboard' });
  expect(await listAmounts('/balances')).toEqual(['326', '30']);
  expect(await listAmounts('/balances', { id: '', token: String(body['secret']) })).toEqual(['326', '30']);
  expect(await listAmounts('/balances?search=lead')).toEqual(['326']);
  for (const role of ['owner', 'custodian']) expect(await listAmounts(`/balances?${role}=${dealer}`)).toEqual(['111']);
});

test.each(['', '?search=lead'])(
  'the page /lots%s, its download and the balances’ CSV count the same',
  async (query) => {
    await town.passes({});
    const { text, html } = await steward.open(`/lots${query}`);
    expect(text).toMatch(/We have 326\skg/);
    const link = decodeEntities(/href="(\/lots\.xlsx[^"]*)"/.exec(html)![1]!);
    for (const path of [link.replace('.xlsx', '.csv'), `/balances.csv${query}`]) {
      const { html: csv } = await steward.open(path);
      expect([path, csv.includes(',326,'), csv.includes(',111,')]).toEqual([path, true, false]);
    }
  },
);

test('a place where only an outsider’s lot lies still lists it', async () => {
  const place = await town.makes(town.kim, 'POST /places', { name: 'Back shed', party: town.community });
  const theirs = { owner: dealer, custodian: town.community, provenance: 'Left here', place };
  await town.does(town.kim, 'POST /intakes', { material: lead, quantity: kg(55), ...theirs });
  await town.passes({});
  expect((await steward.open(`/places/${place}`)).text).toMatch(/55\skg of lead/);
});

test('a steward ticks that a read key may read custody, and the list of keys says so', async () => {
  expect((await steward.open('/access-keys/new/read')).html).toContain('name="readsCustody:boolean"');
  await steward.send('/access-keys/new/read', { name: 'Office', 'readsCustody:boolean': 'true' });
  await steward.send('/access-keys/new/read', { name: 'Website' });
  expect(await town.reads(town.zara, '/access-keys')).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ name: 'Office', readsCustody: true }),
      expect.objectContaining({ name: 'Website', readsCustody: false }),
    ]),
  );
  expect((await steward.open('/access-keys')).text.match(/It also reads who holds our stock/g)).toHaveLength(1);
});
