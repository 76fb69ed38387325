// Periods of whole days, and their steps.
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { addDays, countDays, dayOf, divideIntoSteps, lastTwelveMonths, stepAround, STEPS } from '#kernel';
import { SEED } from '../../support/seed.ts';

test.each([
  ['2147-03-31T22:59:59Z', '2147-03-31'],
  ['2147-03-31T23:00:00Z', '2147-04-01'],
  ['2147-12-31T23:59:59Z', '2147-12-31'],
])('in Lisbon, %s is on %s', (at, day) => {
  expect(dayOf(Date.parse(at), 'Europe/Lisbon')).toBe(day);
});

test('a week begins on Monday, and the last quarter of a February is in the year before', () => {
  expect(stepAround('2026-01-04', 'week')).toEqual({ from: '2025-12-29', to: '2026-01-04' });
  expect(stepAround('2028-02-29', 'quarter', -1)).toEqual({ from: '2027-10-01', to: '2027-12-31' });
  expect(lastTwelveMonths('2028-02-29')).toEqual({ from: '2027-03-01', to: '2028-02-29' });
});

test('the steps of a period cover each of its days once, and only the first and the last are cut', async () => {
  const days = fc.nat(3000);
  await fc.assert(
    fc.property(days, days, fc.constantFrom(...STEPS), (start, length, step) => {
      const period = { from: addDays('2096-01-01', start), to: addDays('2096-01-01', start + (length % 800)) };
      const steps = divideIntoSteps(period, step);
      expect(steps.map(({ from }) => from)).toEqual([
        period.from,
        ...steps.slice(0, -1).map(({ to }) => addDays(to, 1)),
      ]);
      expect(steps.at(-1)?.to).toBe(period.to);
      expect(Math.min(...steps.map(countDays))).toBeGreaterThan(0);
      expect(steps.slice(1, -1)).toEqual(steps.slice(1, -1).map(({ to }) => stepAround(to, step)));
    }),
    { seed: SEED },
  );
});
