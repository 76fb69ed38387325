// Versions before 2.1 could let an entry pass through a count, so that the books disagree with it.
import { expect, test } from '@jest/globals';
import { settlementFor } from '#custody/corrections/correction-effects.ts';
import type { Trail } from '#custody/corrections/history.ts';

const kg = (amount: number) => ({ amount: String(amount), unit: 'KGM' }) as const;

test.each([
  [0, -20, 20],
  [0, 20, -20],
  [20, -15, 0],
  [20, -20, 0],
  [20, -30, 10],
  [20, 5, -5],
  [-20, 30, -10],
  [-20, -5, 5],
])('with books %i kg above a count, a correction by %i kg changes its difference by %i kg', (gap, change, taken) => {
  const trail = { end: 'heap', counted: { lot: { lot: 'heap' }, gap: kg(gap) } } as unknown as Trail;
  expect(settlementFor(trail, kg(change))?.change).toEqual(kg(taken));
});
