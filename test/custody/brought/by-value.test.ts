// An amount is shared by a price list.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import fc from 'fast-check';
import { browserOf } from '../../support/plain-browser.ts';
import { SEED } from '../../support/seed.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { linesOf, sheetsOf } from '../../support/workbook.ts';

let town: TownWithYard;
let dealer: string;
beforeAll(async () => {
  town = await openTownWithYard();
  dealer = await town.party('external', 'Dealer');
});
afterAll(() => town.close());

/** Each test has a day of its own. */
async function nextDay(): Promise<string> {
  await town.passes({ days: 1 });
  const day = town.in({}).slice(0, 10);
  return `from=${day}&to=${day}`;
}

function bring(material: string, amount: number, { id }: { readonly id: string }): Promise<string> {
  const { community, place } = town;
  const load = { material, quantity: kg(amount), owner: community, custodian: community, place, confirmed: true };
  return town.makes(town.kim, 'POST /intakes', { ...load, broughtBy: id });
}

const sell = (lot: string, amount: string, per = 'KGM') =>
  town.does(town.kim, 'POST /sales', { to: dealer, lines: [{ lot, price: { amount, currency: 'BRL', per } }] });

interface Sharing {
  readonly sharing: { readonly shares: { member: string; amount: string; materials: { amount: string }[] }[] };
}

const centsOf = ({ amount }: { readonly amount: string }): number => Math.round(Number(amount) * 100);
const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

test('if all was sold and all income is shared, the shares add up, and each is what its material fetched', async () => {
  const members = [town.mara, town.lee, town.zara];
  const materials = [await town.material(), await town.material(), await town.material()];
  const load = fc.record({
    member: fc.nat(2),
    material: fc.nat(2),
    grams: fc.integer({ min: 1000, max: 30_000_000 }),
    cents: fc.integer({ min: 1, max: 5_000_000 }),
  });
  const law = fc.asyncProperty(fc.array(load, { minLength: 1, maxLength: 7 }), async (loads) => {
    const period = await nextDay();
    for (const { member, material, grams, cents } of loads)
      await sell(await bring(materials[material]!, grams / 1000, members[member]!), (cents / 100).toFixed(2), 'line');
    const income = sum(loads.map(({ cents }) => cents));
    const asked = `/brought?${period}&share=${(income / 100).toFixed(2)}&currency=BRL&method=value`;
    const { shares } = (await town.reads<Sharing>(town.kim, asked)).sharing;
    expect(sum(shares.map(centsOf))).toBe(income);
    function centsPerGram(material: number): number {
      const same = loads.filter((one) => one.material === material);
      return sum(same.map(({ cents }) => cents)) / sum(same.map(({ grams }) => grams));
    }
    for (const share of shares) {
      const own = loads.filter(({ member }) => members[member]?.id === share.member);
      const fetched = sum(own.map(({ grams, material }) => grams * centsPerGram(material)));
      expect(Math.abs(centsOf(share) - fetched)).toBeLessThan(1.01);
      expect(sum(share.materials.map(centsOf))).toBe(centsOf(share));
    }
  });
  await fc.assert(law, { seed: SEED, numRuns: 15 });
});

test('an unsold material has its last price, and one that never had a price is asked for', async () => {
  const [cans, glass] = [await town.material('Cans'), await town.material('Glass')];
  await nextDay();
  await sell(await bring(cans, 10, town.mara), '7500', 'TNE');
  const period = await nextDay();
  await bring(cans, 10, town.mara);
  await bring(glass, 100, town.lee);
  const terms = `${period}&currency=BRL&method=value`;
  const refusal = await town.refuses(
    'PriceNeeded',
    town.kim,
    `GET /brought?${terms}&share=100&waitFor=${await town.head()}`,
  );
  expect(refusal.body).toMatchObject({ details: { materials: [glass] } });

  const kim = await browserOf(town.service, town.kim.id);
  const form = await kim.open(`/brought/sharing?${period}`);
  expect(form.html).toMatch(new RegExp(`name="price.${cans}"[^>]*value="7.50"`));
  expect(form.text).toMatch(/Cans, in BRL Not sold in this period. This is the price of \d+ \w+ \d{4}/);
  expect(form.text).toContain('Glass, in BRL No sale gives a price for this');
  const send = (amount: string, ofCans: string, ofGlass: string) =>
    kim.open(
      `/brought/sharing?${terms}&${new URLSearchParams({ amount, [`price.${cans}`]: ofCans, [`price.${glass}`]: ofGlass })}`,
    );
  const { text } = await send('€100', '7.50 per t', '');
  for (const fault of ['Amount to share: “€” does not fit', 'Cans: “t” does not fit', 'Glass: Enter its price'])
    expect(text).toContain(fault);
  expect((await kim.open((await send('100', '0', '0')).location ?? '')).text).toContain('At least one must be above 0');

  const { location } = await send('R$ 100', '7.50', 'R$ 0.25/kg');
  const statements = await kim.open(location!.replace('/brought', '/brought/statements'));
  expect(statements.text).toMatch(/Glass 100.kg.* R\$0\.25 .*R\$25\.00.*Cans 10.kg.* R\$7\.50 .*R\$75\.00/);
  const headers = { authorization: `Bearer ${town.kim.token}` };
  const sheets = await sheetsOf(await fetch(town.url + location!.replace('/brought', '/brought.xlsx'), { headers }));
  expect(linesOf(Object.values(sheets)[0]).join()).toMatch(/Mara \| 10 \| BRL \| 75/);
});
