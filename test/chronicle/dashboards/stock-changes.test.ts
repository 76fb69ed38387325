// "What changed?" for the stock, in a town in Lisbon whose clocks go forward on 26 March.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Browser, browserOf } from '../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';

let town: TownWithYard;
let member: Browser, outsider: Browser, visitor: Browser;
let glass: string, slate: string, beforeLateEntry: number;

const changes = (from: string, to: string, material = glass): string =>
  `/stock/changes?from=${from}&to=${to}&material=${material}`;
const linkTo = (html: string, label: string): string =>
  (new RegExp(`href="([^"#]+)[^"]*"[^>]*>${label}<`).exec(html)?.[1] ?? `no link ${label}`).replaceAll('&amp;', '&');

beforeAll(async () => {
  town = await openTownWithYard();
  const { kim, community, place, does, makes } = town;
  [glass, slate] = [await town.material('Glass'), await town.material('Slate')];
  const takeIn = (material: string, quantity: object, occurredAt?: string) =>
    makes(kim, 'POST /intakes', {
      material,
      quantity,
      occurredAt,
      owner: community,
      custodian: community,
      place,
      provenance: 'Quay',
      confirmed: true,
    });
  // A keeper corrects their own fresh entry without anybody's confirmation.
  const correct = (lot: string, amount: number) =>
    does(kim, `POST /lots/${lot}/corrections`, { quantity: kg(amount), reason: 'Mistyped' });
  const heap = await town.lot(glass, 1_000);
  // These two cancel out, and nothing else happens to slate in March.
  await correct(await takeIn(slate, kg(70)), 0);
  await town.passes({ days: 35 });
  const sale = { to: await town.party('external', 'Glassworks'), passes: 'ownership-and-custody' };
  await does(kim, `POST /lots/${heap}/handovers`, { ...sale, quantity: kg('300.5') });
  await takeIn(await town.material('Oil'), { amount: '20', unit: 'LTR' });
  beforeLateEntry = await town.head();
  await town.passes({ days: 5 });
  // Half an hour after midnight on 1 April in Lisbon.
  await correct(await takeIn(glass, kg(200), '2147-03-31T23:30:00Z'), 180);
  for (let n = 1; n <= 16; n += 1) await takeIn(slate, kg(n));
  await town.passes({ days: 2 });
  [member, outsider] = [await browserOf(town.service, town.mara.id), await browserOf(town.service, town.rana.id)];
  visitor = new Browser(town.service.url);
});
afterAll(() => town.close());

test('one page gives the difference, its terms, and the entries on the days on which they happened', async () => {
  const { text } = await member.open(changes('2147-03-31', '2147-04-05'));
  expect(text).toContain(
    'Our stock of glass went from 1,000 kg to 879.5 kg: 120.5 kg less . From the end of 31 March 2147 to the end of 5 April 2147.',
  );
  expect(text).toContain('+ Taken in − Passed on to outsiders = Stock at the end Glass (kg) 1,000 180 300.5 879.5');
  expect(text).toMatch(
    /add up to the difference, −120.5 kg.* Went to Glassworks .* −300.5 kg .* Correction to the entry of 1 April.* −20 kg .* Late entry: happened on 1 April.*, recorded on 10 April.* \+200 kg/,
  );
});

test('what happened on the earlier day is part of the stock before', async () => {
  const { text } = await member.open(changes('2147-04-01', '2147-04-05'));
  expect(text).toContain('from 1,180 kg to 879.5 kg');
  expect(text).not.toContain('Late entry');
});

test('an earlier moment knows nothing of a later entry', async () => {
  const { text } = await member.open(`${changes('2147-03-31', '2147-04-30')}&asOf=${beforeLateEntry}`);
  expect(text).toMatch(/from 1,000 kg to 699.5 kg.* to 5 April 2147, \d\d:\d\d\./);
});

test('entries that cancel out are listed too', async () => {
  const { text } = await member.open(changes('2147-02-01', '2147-03-31', slate));
  expect(text).toMatch(/slate was empty on both dates .* These entries cancel out.* −70 kg .* \+70 kg/);
});

test('the stock and a material lead to the last 30 days, and all materials lead to each', async () => {
  const all = await member.open(linkTo((await member.open('/lots')).html, 'What changed\\?'));
  expect(all.text).toContain('15.5 kg more , and also 20 litres more. From the end of 13 March 2147 to now.');
  expect(all.text).toMatch(/by material Glass −120.5 kg Slate \+136 kg Oil \+20 litres/);
  const one = (await member.open(linkTo(all.html, 'Glass'))).text;
  expect(one).toContain('120.5 kg less');
  for (const path of [`/materials/${glass}`, `/lots?material=${glass}`])
    expect((await member.open(linkTo((await member.open(path)).html, 'What changed\\?'))).text).toBe(one);
});

test('the next page stays within the two days and the material', async () => {
  const first = await member.open(changes('2147-03-31', '2147-04-11', slate));
  expect(first.text).toContain('The entries on all pages add up to the difference, +136 kg.');
  const { text, html } = await member.open(linkTo(first.html, 'Earlier entries'));
  expect(html.match(/class="of-lot"/g)).toHaveLength(1);
  expect(text).toContain('+1 kg');
});

test.each([
  ['2147-04-05', '2147-03-31', 200, 'From the end of 31 March 2147 to the end of 5 April 2147.'],
  ['2147-04-05', '2147-04-05', 200, '300.5 kg less . From the end of 4 April 2147 to the end of 5 April 2147.'],
  ['', '2147-04-05', 200, 'From the end of 6 March 2147 to the end of 5 April 2147.'],
  ['2147-04-05', '', 200, 'was 879.5 kg on both dates . From the end of 5 April 2147 to now.'],
  ['3000-01-01', '9999-12-31', 200, 'From the end of 11 April 2147 to now.'],
  ['1000-01-01', '9999-12-31', 200, 'from 0 kg to 879.5 kg'],
  ['1000-01-01', '1000-01-01', 200, 'was empty on both dates'],
  ['0026-03-01', '', 400, 'One of the days is not a date.'],
  ['2147-02-30', 'soon', 400, 'One of the days is not a date.'],
])('the dates "%s" and "%s" get %i: %s', async (from, to, status, said) => {
  expect(await member.open(changes(from, to))).toMatchObject({ status, text: expect.stringContaining(said) });
});

test('an unknown material and a cursor from elsewhere are refused', async () => {
  expect((await member.open('/stock/changes?material=nothing')).status).toBe(404);
  expect((await member.open('/stock/changes?cursor=nothing')).status).toBe(400);
});

test('visitors and outside parties get the public terms, and no entry', async () => {
  for (const reader of [visitor, outsider]) {
    const { text, html } = await reader.open(changes('2147-03-31', '2147-04-05'));
    expect(text).toMatch(/120.5 kg less .* − Passed on to outsiders .* Members also see the entries/);
    expect(html).not.toMatch(/Glassworks|Passed on(?! to outsiders)|Quay|\/movements/);
  }
});

test('they get no figure once the charter keeps the totals to members', async () => {
  const closed = await openTownWithYard({ rules: { publicity: { totals: false, names: false, pictures: false } } });
  try {
    await closed.lot(await closed.material(), 777);
    for (const reader of [new Browser(closed.service.url), await browserOf(closed.service, closed.rana.id)]) {
      const { text } = await reader.open('/stock/changes');
      expect(text).toContain('Only members can see the figures on material.');
      expect(text).not.toContain('777');
    }
  } finally {
    await closed.close();
  }
});

test.each([
  ['custody', /Short on arrival .* −10 kg/],
  ['ownership-and-custody', /Difference at the buyer’s scale .* −10 kg/],
])('a delivery with %s that arrives short is not called lost', async (passes, name) => {
  const sand = await town.material('Sand');
  const lot = await town.lot(sand, 100);
  const offer = { to: town.meridian, passes };
  const transfer = await town.makes(town.kim, `POST /lots/${lot}/offers`, offer);
  await town.does(town.rana, `POST /lots/${lot}/offers/${transfer}/acceptance`, { arrived: kg(90) });
  expect((await member.open(`/stock/changes?material=${sand}`)).text).toMatch(name);
});
