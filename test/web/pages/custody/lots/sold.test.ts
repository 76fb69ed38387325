// What we have sold is no longer shown as ours, or as being here.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { formatLotNumber } from '#web/pages/custody/lots/naming.ts';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

let town: TownWithYard;
let kim: Browser;
let dealer = '';
let kept = '';
let bale = '';
let before = 0;

const handOver = (lot: string, to: string, more = {}) =>
  town.does(town.kim, `POST /lots/${lot}/handovers`, { to, passes: 'ownership-and-custody', ...more });
const textOf = async (path: string) => (await kim.open(path)).text;
const numberOf = (lot: string) => formatLotNumber(lot.slice(0, 8));

beforeEach(async () => {
  town = await openTownWithYard();
  const material = await town.material('PET');
  [kim, dealer] = [await browserOf(town.service, town.kim.id), await town.party('external', 'Dealer')];
  // Like a press's bales, these name their location without its id.
  [kept, bale, before] = [await town.lot(material, 245), await town.lot(material, 280), await town.head()];
  await handOver(bale, dealer);
});
afterEach(() => town.close());

test('the books set it apart from our stock, and still add up', async () => {
  expect(await textOf('/ledger')).toContain('Accounted for 525 kg In stock 245 kg Passed on to outsiders 280 kg');
});

test('it leaves the stock, the labels, its place, the count sheet and the yard, until it comes back', async () => {
  const paths = ['/lots', '/labels', `/places/${town.place}`, `/counts/new?place=${town.place}`, '/yard/hand-over'];
  const showing = async (lot: string) => {
    const texts = await Promise.all(paths.map(textOf));
    return paths.filter((_, n) => texts[n]?.includes(numberOf(lot)));
  };
  expect([await showing(kept), await showing(bale)]).toEqual([paths, []]);
  expect(await textOf('/places')).toMatch(/East yard (1|one) lot/i);
  await handOver(bale, town.community, { place: town.place });
  expect(await showing(bale)).toEqual(paths);
});

test('its page and the search no longer say that it is at our place', async () => {
  for (const path of ['/lots/', '/search?q=']) {
    expect(await textOf(path + kept)).toContain('East yard');
    expect(await textOf(path + bale)).not.toContain('East yard');
  }
});

test('it is still found by its owner, its number, in the past and in the API', async () => {
  for (const query of [`owner=${dealer}`, `search=${bale}`, `asOf=${before}`])
    expect(await textOf(`/lots?${query}`)).toContain(numberOf(bale));
  expect((await town.reads(town.kim, '/lots'))['rows']).toMatchObject([{ key: kept }, { key: bale }]);
});

test('once all is sold, the stock says so and keeps its search', async () => {
  await handOver(kept, dealer);
  expect(await textOf('/lots')).toMatch(/We have none left\. Take in a load .* Find/);
});
