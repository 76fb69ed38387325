// Money is divided to its smallest unit.
import { expect, test } from '@jest/globals';
import { Decimal } from 'decimal.js';
import fc from 'fast-check';
import { apportion } from '#custody/brought/apportion.ts';
import { SEED } from '../../support/seed.ts';

test.each([
  ['100', 2, ['1', '1', '1'], ['33.34', '33.33', '33.33']],
  ['100', 0, ['0.5', '1'], ['33', '67']],
  ['0.002', 3, ['1', '1', '1'], ['0.001', '0.001', '0.000']],
  ['5', 2, [], []],
])('%s with %i decimals, divided by %j, is %j', (amount, places, weights, shares) => {
  expect(apportion(amount, places, weights)).toEqual(shares);
});

test('shares add up to the amount, and none is off by a whole unit, however many members there are', () => {
  const Exact = Decimal.clone({ precision: 100 });
  const weight = fc
    .tuple(fc.integer({ min: 1 }), fc.nat(6))
    .map(([n, places]) => new Exact(n).div(10 ** places).toFixed());
  const manyWeights = fc.array(weight, { minLength: 1, maxLength: 600, size: 'max' });
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 1e14 }), fc.constantFrom(0, 2, 3), manyWeights, (units, places, weights) => {
      const amount = new Exact(units).div(10 ** places);
      const shares = apportion(amount.toFixed(), places, weights);
      const perWeight = amount.div(Exact.sum(...weights));
      const errors = weights.map((one, n) => perWeight.times(one).minus(shares[n]!).abs());
      expect(Exact.sum(...shares).toFixed()).toBe(amount.toFixed());
      expect(
        Exact.max(...errors)
          .times(10 ** places)
          .lessThan(1),
      ).toBe(true);
    }),
    { seed: SEED, numRuns: 100 },
  );
});
