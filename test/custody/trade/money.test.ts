import { expect, test } from '@jest/globals';
import { Decimal } from 'decimal.js';
import * as fc from 'fast-check';
import { roundProduct } from '#custody/trade/money.ts';
import { sumMoney, valueAt } from '#custody/trade/price.ts';
import { SEED } from '../../support/seed.ts';

test.each([
  ['2.35', 'BRL', 'KGM', '271.5', 'KGM', '638.03'],
  ['415', 'BRL', 'TNE', '1198', 'KGM', '497.17'],
  ['0.5', 'CLP', 'KGM', '3', 'KGM', '2'],
  ['0.0015', 'TND', 'H87', '1', 'H87', '0.002'],
  ['0.1', 'EUR', 'LTR', '1.5', 'MTQ', '150.00'],
  ['20.005', 'EUR', 'line', '7', 'KGM', '20.01'],
] as const)('%s %s per %s, for %s %s, is worth %s', (price, currency, per, amount, unit, value) => {
  expect(valueAt({ amount: price, currency, per }, { amount, unit })).toEqual({ amount: value, currency });
});

test('different currencies are never added', () => {
  const real = { amount: '1.10', currency: 'BRL' };
  const euro = { amount: '2.00', currency: 'EUR' };
  expect(sumMoney([real, euro, null, real])).toEqual([{ ...real, amount: '2.20' }, euro]);
});

test('rounding agrees with a decimal library', async () => {
  const Exact = Decimal.clone({ precision: 100 });
  const decimal = fc
    .tuple(fc.integer({ min: 1 }), fc.nat(6))
    .map(([n, places]) => new Exact(n).div(10 ** places).toFixed());
  await fc.assert(
    fc.property(decimal, decimal, decimal, fc.nat(4), (a, b, c, places) => {
      expect(roundProduct([a, b], places, c)).toBe(new Exact(a).times(b).div(c).toFixed(places, Decimal.ROUND_HALF_UP));
    }),
    { seed: SEED, numRuns: 500 },
  );
});
