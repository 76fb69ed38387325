// `/holdings` gives amounts as `/balances` does, in every format.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { openTownWithYard } from '../../support/town-builders.ts';
import { sheetsOf, withoutFoot } from '../../support/workbook.ts';

let town: Awaited<ReturnType<typeof openTownWithYard>>;

beforeAll(async () => {
  town = await openTownWithYard();
  const load = { owner: town.community, custodian: town.community, place: town.place, provenance: 'Quay' };
  for (const [name, quantity] of [
    ['Glass', { amount: '2', unit: 'TNE' }],
    ['Oil', { amount: '0.5', unit: 'MTQ' }],
  ] as const)
    await town.does(town.kim, 'POST /intakes', { ...load, material: await town.material(name), quantity });
  await town.passes({});
});
afterAll(() => town.close());

const download = (path: string) => fetch(town.url + path, { headers: { authorization: `Bearer ${town.kim.token}` } });

/** The cells under the headings of amounts, row by row. */
function amountsIn([headings = [], ...rows]: readonly (readonly unknown[])[]) {
  const columns = [...headings.entries()].filter(([, heading]) =>
    /amount|quantity|unit|kilo|litre/i.test(String(heading)),
  );
  return rows.map((row) => Object.fromEntries(columns.map(([n, heading]) => [heading, String(row[n] ?? '')])));
}

const AMOUNTS = [
  { Kilograms: '2000', Litres: '' },
  { Kilograms: '', Litres: '500' },
];

test.each(['/balances', '/holdings'])('%s has tonnes in kilograms, and cubic metres in litres', async (path) => {
  const { rows } = await town.reads<{ rows: { quantity: object }[] }>(town.kim, path);
  expect(rows.map(({ quantity }) => quantity)).toEqual([
    { amount: '2000', unit: 'KGM' },
    { amount: '500', unit: 'LTR' },
  ]);
  const lines = (await (await download(`${path}.csv`)).text()).trim().split('\r\n');
  expect(amountsIn(lines.map((line) => line.split(',')))).toEqual(AMOUNTS);
  const [sheet = []] = Object.values(await sheetsOf(await download(`${path}.xlsx`)));
  expect(amountsIn(withoutFoot(sheet))).toEqual(AMOUNTS);
});
