// No choice for a payday is dropped in silence.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { type Browser, browserOf } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { brl, sell } from '../../../../custody/trade/selling.ts';

const SHARE = { amount: '100', currency: 'BRL' };

let town: TownWithYard;
let kim: Browser;

beforeAll(async () => {
  town = await openTownWithYard({ timeZone: 'UTC' });
  kim = await browserOf(town.service, town.kim.id);
  const dealer = await town.party('external', 'Dealer');
  for (const name of ['Copper', 'Tin', 'Zinc'])
    await town.does(town.kim, 'POST /materials', { material: name.toLowerCase(), name, productClass: 'reclaimed' });
  for (const [material, { id: broughtBy }] of [['copper', town.mara] as const, ['tin', town.lee] as const]) {
    const { community: owner, place } = town;
    const load = { material, quantity: kg(10), owner, custodian: owner, place, broughtBy };
    await sell(town, dealer, { lot: await town.makes(town.kim, 'POST /intakes', load), price: brl('1') });
  }
});
afterAll(() => town.close());

test.each([
  ['PriceForUnknownMaterial', 'value', 'coper:9', /not in the catalogue.*This concerns: coper/],
  ['PriceStatedTwice', 'value', 'copper:9,tin:1,copper:1', /more than one price.*This concerns: Copper\./],
  ['PricesNotUsed', 'weight', 'copper:9', /uses no prices/],
])('%s refuses the command, the preview, its download and its pages', async (name, method, pairs, cause) => {
  const prices = pairs.split(',').map((pair) => ({ material: pair.split(':')[0], amount: pair.split(':')[1] }));
  await town.refuses(name, town.kim, 'POST /paydays', { until: await town.head(), method, share: SHARE, prices });
  const query = `?method=${method}&share=BRL:100&prices=${pairs}`;
  await town.refuses(name, town.kim, `GET /paydays/next${query}`);
  for (const path of ['.csv', '.xlsx', '/statements'])
    expect([path, (await kim.open(`/paydays/next${path}${query}`)).status]).toEqual([path, 422]);
  const { text } = await kim.open(`/paydays/next${query}`);
  expect(text).toMatch(cause);
  expect(text).not.toContain('Record the payday');
});

test('prices without a method are refused if the last payday used none', async () => {
  await town.refuses('PricesNotUsed', town.kim, 'GET /paydays/next?prices=copper:9');
});

test('a price list may name a material that nobody has brought', async () => {
  const { text } = await kim.open('/paydays/next?method=value&share=BRL:100&prices=copper:9,zinc:4');
  expect(text).toMatch(/Lee R\$10.00 Mara R\$90.00.*Record the payday/);
});

test.each(['prices=copper:9&prices=copper:1', 'prices=copper:9:1', 'costs=BRL:1&costs=BRL:2'])(
  'the page uses no part of %s',
  async (query) => {
    expect((await kim.open(`/paydays/next?method=value&share=BRL:100&${query}`)).status).toBe(400);
  },
);

test('the form keeps the typed prices if the costs are refused', async () => {
  const { html, text } = await kim.open('/paydays/next?method=value&share=BRL:100&prices=copper:9&costs=BRL:999');
  expect(text).toContain('The costs are more than the new sales');
  expect(html).toMatch(/name="price.BRL.copper"[^>]*value="9"/);
});
