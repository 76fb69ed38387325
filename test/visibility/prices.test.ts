// Marked prices reach members and their buyer, and nobody else, on any route that could name a sale.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { privateBuyersOf } from '#community';
import type { SaleLine } from '#custody';

import { catalogue } from '../../src/registry.ts';
import { brl, correct, lineFields, OWN, sell } from '../custody/trade/selling.ts';
import { keyShownTo } from '../support/case-file.ts';
import { Browser, browserOf } from '../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';
import { verifyCaseFile } from '#history/case-files';

/** Each is for a whole line, so it is also the line's value. */
const MARKS = { first: '731.17', changed: '842.28', proposed: '953.39', private: '664.46' };

let town: TownWithYard;
let paths = [''];
let file = '';
const tokens: Record<string, string> = {};

beforeAll(async () => {
  town = await openTownWithYard();
  const { kim, rana, zara, does, makes } = town;
  const material = await town.material();
  const lot = await town.lot(material, 10);
  const other = await town.lot(material, 10);
  const sale = await sell(town, town.meridian, { lot, price: brl(MARKS.first, 'line') });
  await does(rana, `POST ${sale}/acceptance`);
  let holder = rana;
  for (const [name, kind, passes] of [
    ['later owner', 'external', OWN],
    ['carrier', 'carrier', 'custody'],
  ] as const) {
    const to = await town.party(kind, name);
    const offer = await makes(holder, `POST /lots/${lot}/offers`, { to, passes });
    holder = await town.representative(to, name);
    await does(holder, `POST /lots/${lot}/offers/${offer}/acceptance`);
    tokens[name] = holder.token;
  }
  await correct(town, sale, { lot, arrived: kg(9), price: brl(MARKS.changed, 'line') });
  await does(kim, `POST ${sale}/corrections`, { lines: [{ lot, price: brl(MARKS.proposed, 'line') }] });

  // This carrier is a party to the sale itself: it holds the lot when a private buyer gets it.
  const haulier = await town.party('carrier', 'Haulier');
  const to = privateBuyersOf(town.community);
  await does(kim, `POST /lots/${other}/handovers`, { to: haulier, passes: 'custody' });
  const fields = { to, currency: 'BRL', ...lineFields(other, { price: MARKS.private, per: 'line' }) };
  const { location } = await (await browserOf(town.service, kim.id)).send('/sales', fields);
  Object.assign(tokens, {
    member: town.mara.token,
    buyer: rana.token,
    'carrier who delivered': (await town.representative(haulier, 'Hal')).token,
    'private buyer': (await town.representative(to, 'Pia')).token,
    'read key': (await does(zara, 'POST /access-keys', { kind: 'read', name: 'Grafana' })).body['secret'],
  });

  const { rows } = await town.reads<{ rows: SaleLine[] }>(kim, '/sales');
  file = `/case-files/handover/${rows[1]!.key}`;
  const api = (await town.anybody.reads('/openapi.json')).body as { paths: Record<string, object> };
  const templates = [
    ...Object.keys(api.paths).filter(
      (path) => 'get' in api.paths[path]! && !JSON.stringify(api.paths[path]).includes('event-stream'),
    ),
    '/',
    '/?wall',
    '/yard',
    '/sales.csv',
    '/sales/new',
    '/search?q=glass',
    '/embed/custody',
    '/record?about={lot}',
    '/lots/{lot}/sale',
    '/transfers/{transfer}/arrival',
    '/case-files/handover/{transfer}',
    '/case-files/lot/{lot}',
  ];
  const filled = rows.flatMap((row) => {
    const ids: Record<string, unknown> = { ...row, transfer: row.key, party: row.to };
    return templates.map((path) => path.replace(/\{(\w+)\}/g, (slot, name: string) => String(ids[name] ?? slot)));
  });
  paths = [
    ...new Set(filled.filter((path) => !path.includes('{'))),
    `${sale}/note?prices=yes`,
    `${location}/note?prices=yes`,
  ];
});
afterAll(() => town.close());

const readerOf = (name: string, accept = 'text/html') =>
  new Browser(town.url, { accept, ...(name !== 'visitor' && { authorization: `Bearer ${tokens[name]}` }) });

test.each([
  ['member', ['first', 'changed', 'proposed', 'private']],
  ['buyer', ['first', 'changed']],
  ['later owner', []],
  ['carrier', []],
  ['carrier who delivered', []],
  ['private buyer', []],
  ['read key', []],
  ['visitor', []],
])('a %s finds the prices %j', async (name, expected) => {
  let all = '';
  expect((await readerOf(name, 'application/json').open('/dashboard')).status).toBe(200);
  for (const accept of ['text/html', '*/*'])
    for (const path of paths) {
      const { status, html } = await readerOf(name, accept).open(path);
      if (status >= 500) throw new Error(`${path}: ${status}`);
      all += html;
    }
  expect(Object.entries(MARKS).flatMap(([mark, price]) => (all.includes(price) ? mark : []))).toEqual(expected);
});

test.each(['member', 'buyer'])('a %s is told that the case file has prices, and it verifies', async (name) => {
  const reader = readerOf(name);
  expect((await reader.open(`${file}/about`)).text).toContain('It contains prices.');
  const { html, text } = await reader.open(file);
  expect(text).toMatch(/Rivermouth sold 9 kg of glass to Meridian.*Price: R\$842.28 in all/);
  const { findings } = verifyCaseFile(Buffer.from(html), await keyShownTo(reader), catalogue).summary;
  expect(findings.handover?.price).toEqual(brl(MARKS.changed, 'line'));
});

test('no page offers to invite private buyers', async () => {
  const zara = await browserOf(town.service, town.zara.id);
  expect((await zara.open(`/parties/${privateBuyersOf(town.community)}/invitations`)).status).toBe(303);
});
