// What the rule that runs wait finds to correct in a town whose last payday is of the first edition.
import { expect, test } from '@jest/globals';
import { Division, START } from '#custody/paydays/division.ts';
import { listDueSales } from '#custody/paydays/dues.ts';
import { EDITION, rulesOf } from '#custody/paydays/editions.ts';
import { keepOpeningPaid } from '#custody/paydays/first-edition.ts';
import type { PaydayTerms } from '#custody/paydays/payday.events.ts';
import type { Step } from '#custody/paydays/step.ts';
import { runInSteps } from '#runtime';
import { kg } from '../../support/town-builders.ts';

const day = '2147-03-01';
const at = (n: number) => ({ key: `step ${n}`, time: n, day, position: n, written: [n, n] as const });
const line = (material: string) => ({ lot: material, material, quantity: kg(100), mass: kg(100) });
const sold = { material: 'bottles', unit: 'KGM', gone: '100', sold: '100', returned: '0', pricedAt: 3 } as const;

const steps: Step[] = [
  {
    kind: 'run',
    ...at(1),
    figures: { inputs: [line('mixed')], outputs: [line('bottles')], losses: [], state: 'balanced' },
  },
  { kind: 'load', ...at(2), material: 'mixed', unit: 'KGM', member: 'iva', amount: '100' },
  { kind: 'sale', ...at(3), sale: 'sale', lot: 'bottles', ...sold, value: { amount: '300', currency: 'BRL' } },
];

async function divide(recorded: PaydayTerms, draft?: PaydayTerms): Promise<Division> {
  const division = new Division(rulesOf(draft ?? recorded), START, [recorded], draft);
  await runInSteps(division.count(steps));
  return runInSteps(division.close());
}

test.each([
  { payday: 'a payday gave it to the community', more: {}, corrected: 1 },
  { payday: 'the opening payday declared it paid', more: { paidUntil: day }, corrected: 0 },
])('of the sale of a sorting before its load, $corrected is corrected if $payday', async ({ more, corrected }) => {
  const old: PaydayTerms = { until: 3, day, method: 'sold', costs: [], ...more };
  const before = await divide(old);
  const now = await divide(old, { edition: EDITION, until: 4, day, method: 'sold', costs: [] });
  await runInSteps(keepOpeningPaid({ division: before, steps }, START, now.rules));
  expect(await runInSteps(listDueSales(before, now))).toHaveLength(corrected);
});
