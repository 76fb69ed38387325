// A buyer accepts 300 kg as 280, and keepers correct that to 292. Her difference is 20 kg wherever it is shown.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { SaleShown } from '#custody/trade/sales.queries.ts';
import type { Townsperson } from '../../support/person.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { sheetsOf } from '../../support/workbook.ts';
import { brl, correct, sell } from './selling.ts';

let town: TownWithYard;
let lot: string, sale: string, transfer: string;

beforeAll(async () => {
  town = await openTownWithYard();
  lot = await town.lot(await town.material('Copper'), 300);
  sale = await sell(town, town.meridian, { lot, price: brl('2') });
  await town.does(town.rana, `POST ${sale}/acceptance`, { lines: [{ lot, arrived: kg(280) }] });
  await correct(town, sale, { lot, arrived: kg(292) });
  transfer = (await town.reads<SaleShown>(town.kim, sale)).lines[0]!.key;
});
afterAll(() => town.close());

const sees = async ({ id }: Townsperson, path: string) =>
  (await (await browserOf(town.service, id)).open(path)).text.replaceAll(/\s/g, ' ');
const download = async ({ token }: Townsperson, path: string) =>
  sheetsOf(await fetch(town.url + path, { headers: { authorization: `Bearer ${token}` } }));

test('routes have her weight beside the corrected one', async () => {
  const weights = { buyersWeight: '280', arrived: '292' };
  for (const who of [town.kim, town.rana]) {
    expect(await town.reads(who, sale)).toMatchObject({ lines: [{ sent: '300', ...weights }] });
    expect(await town.reads(who, `/transfers?lot=${lot}`)).toMatchObject({ rows: [{ amount: '300', ...weights }] });
  }
  expect(await town.reads(town.kim, '/sales')).toMatchObject({ rows: [weights] });
});

test('pages give it as 20 kg, and never call the correction hers', async () => {
  for (const who of [town.kim, town.rana]) {
    expect(await sees(who, sale)).toContain('Difference at the buyer’s scale: 20 kg less');
    expect(await sees(who, `${sale}/note`)).toMatch(/300 kg.*280 kg.*292 kg/);
    expect(await sees(who, `/transfers/${transfer}/arrival`)).toMatch(
      /sold 292 kg.*Accepted 280 kg.*Difference at the buyer’s scale 20 kg.*Keepers corrected the accepted amount to 292 kg/,
    );
  }
  for (const path of ['/dashboard', '/ledger', '/movements?measure=lost'])
    expect([path, await sees(town.kim, path)]).toEqual([
      path,
      expect.stringContaining('(20 kg short on buyers’ scales)'),
    ]);
  for (const path of [`/lots/${lot}`, '/movements'])
    expect([path, (await sees(town.kim, path)).split('at the buyer’s scale').length]).toEqual([path, 2]);
});

test('so do the workbooks', async () => {
  const cellsUnder = async (who: Townsperson, path: string, heading: RegExp) => {
    const [headings = [], row = []] = Object.values(await download(who, path))[0] ?? [];
    return row.filter((_, n) => heading.test(String(headings[n])));
  };
  for (const [who, path] of [
    [town.kim, '/sales.xlsx'],
    [town.rana, `/sales.xlsx?buyer=${town.meridian}`],
  ] as const)
    expect(await cellsUnder(who, path, /^Difference at the buyer’s scale|^Keepers’ correction/)).toEqual([20, 12]);
  expect(await cellsUnder(town.kim, '/transfers.xlsx', /^Changed hands|[Aa]ccepted \(/)).toEqual([292, 280]);
  expect(JSON.stringify(await download(town.kim, '/dashboard.xlsx'))).toMatch(/20.kg short on buyers’ scales/);
  const rows = Object.values(await download(town.kim, '/movements.xlsx'))[0] ?? [];
  expect(rows.filter((row) => row.includes('Difference at the buyer’s scale'))).toEqual([
    expect.arrayContaining([-20]),
  ]);
  const [headings = [], ...accounts] = Object.values(await download(town.kim, '/ledger.xlsx'))[0] ?? [];
  expect(accounts.map((row) => row[headings.indexOf('Short on buyers’ scales')])).toContain(20);
});
