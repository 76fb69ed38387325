// Pages agree on how often material was refused, and each part of the figure opens its entries.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

journey();

const PROTOCOL = '/protocols/copper-stays';

let town: TownWithYard;
let mara: Browser;
let copper: string, lot: string;

beforeAll(async () => {
  town = await openTownWithYard({ rules: { token: { days: 365 } } });
  copper = await town.material('Copper');
  lot = await town.lot(copper, 100);
  await town.enacts('copper-stays', [
    { kind: 'untouchable', id: 'outside', parties: 'all-external', materials: [copper] },
    { kind: 'untouchable', id: 'loom', parties: [town.loom], materials: [copper] },
  ]);
  mara = await browserOf(town.service, town.mara.id);
});
afterAll(() => town.close());

async function offerTo(to: string): Promise<void> {
  await town.refuses('DeniedByProtocol', town.kim, `POST /lots/${lot}/offers`, { to, passes: 'ownership-and-custody' });
}

const textOf = async (path: string) => (await mara.open(path)).text;

async function follow(path: string, link: string): Promise<string> {
  const [, href] = new RegExp(`<a href="([^"]+)">${link}</a>`).exec((await mara.open(path)).html) ?? [];
  if (href === undefined) throw new Error(`${path} has no link "${link}"`);
  return href.replaceAll('&amp;', '&');
}

/** Counts the rows on all pages of a list. */
async function countRows(path: string): Promise<number> {
  const { html } = await mara.open(path);
  const rows = html.match(/href="\/(denied-offers|refused-requests)\/[\w-]{36}/g)?.length ?? 0;
  return html.includes('Show older') ? rows + (await countRows(await follow(path, 'Show older'))) : rows;
}

test('an offer to our own facility is blocked, but is no refusal of an outsider', async () => {
  expect(await textOf('/defence')).toContain('No attempt to get our material was recorded in the last 30 days.');
  await offerTo(town.loom);
  expect(await textOf('/defence')).toContain('Last 30 days Siphon attempts 0 Blocked offers 1 To outsiders: 0');
  expect(await textOf(PROTOCOL)).toContain('Refused 0 times Refused among ourselves 1 time');
  expect(await textOf('/protocols')).toMatch(/3 to 0 Refused among ourselves in 30 days: 1/);
});

test('a blocked sale counts although the buyer never asked, and the buyer is not told of it', async () => {
  await offerTo(town.meridian);
  expect(await textOf('/defence')).toContain('Blocked offers 2 To outsiders: 1');
  expect(await textOf(PROTOCOL)).toContain('Refused 1 time Refused among ourselves 1 time');
  expect(await textOf('/protocols')).toContain('Refused in 30 days: 1 Refused among');
  const rana = await browserOf(town.service, town.rana.id);
  for (const path of [`/parties/${town.meridian}`, `/defence/parties/${town.meridian}`]) {
    expect(await textOf(path)).toContain('We have refused Meridian once so far: 1 blocked offer .');
    expect(await rana.open(path)).toMatchObject({
      status: 200,
      text: expect.not.stringMatching(/We have refused|blocked/),
    });
  }
});

test('each part opens a list with exactly that many rows', async () => {
  for (let n = 0; n < 11; n += 1) await offerTo(town.meridian);
  const request = { material: copper, quantity: kg(1), purpose: 'To melt.' };
  await town.refuses('DeniedByProtocol', town.kim, 'POST /requests', { ...request, party: town.loom });
  await town.refuses('DeniedByProtocol', town.rana, 'POST /requests', { ...request, party: town.meridian });
  expect(await textOf(PROTOCOL)).toContain('Refused 13 times Refused among ourselves 2 times');
  expect(await countRows(await follow(PROTOCOL, '1 siphon attempt'))).toBe(1);
  expect(await countRows(await follow(PROTOCOL, '12 blocked offers'))).toBe(12);
});

test('so does each figure on Defence', async () => {
  expect(await textOf('/defence')).toContain('Siphon attempts 1 Blocked offers 13 To outsiders: 12');
  for (const count of [1, 13, 12]) expect(await countRows(await follow('/defence', String(count)))).toBe(count);
});

test('the blocked offers to outsiders are a page, JSON and a spreadsheet', async () => {
  const { text, html } = await mara.open('/denied-offers?outsiders=true');
  expect(text).toContain('12 offers to outsiders were blocked.');
  expect(html).toMatch(/denied-offers\.xlsx\?[^"]*outsiders=true/);
  expect((await town.mara.reads('/denied-offers?outsiders=true')).body.rows).toHaveLength(12);
  const sheet = (await mara.open('/denied-offers.csv?outsiders=true')).html;
  expect([sheet.includes('Meridian'), sheet.includes(town.loom)]).toEqual([true, false]);
  expect((await town.mara.reads('/denied-offers?outsiders=yes')).status).toBe(400);
});

test('the last 30 days are today and the 29 before, and a protocol also counts all time', async () => {
  await town.passes({ days: 29 });
  mara = await browserOf(town.service, town.mara.id);
  await offerTo(town.meridian);
  expect(await textOf('/protocols')).toContain('Refused in 30 days: 14');
  expect(await textOf('/defence')).toContain('Siphon attempts 1 Blocked offers 14 To outsiders: 13');
  await town.passes({ days: 1 });
  expect(await textOf('/defence')).toContain('Siphon attempts 0 Blocked offers 1 Reported by members 0');
  expect(await textOf('/protocols')).toMatch(/Refused in 30 days: 1$/);
  expect(await textOf(PROTOCOL)).toContain('Refused 14 times 1 in the last 30 days');
  expect(await countRows(await follow(PROTOCOL, '13 blocked offers'))).toBe(13);
});
