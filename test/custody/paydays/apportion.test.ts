// Money is divided to its smallest unit.
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { apportion, fromCents, toCents } from '#custody/paydays/apportion.ts';
import { SEED } from '../../support/seed.ts';

const named = (weights: readonly number[]) => new Map(weights.map((weight, n) => [`member ${n}`, BigInt(weight)]));

test.each([
  ['100', 'BRL', [1, 1, 1], ['33.34', '33.33', '33.33']],
  ['100', 'JPY', [1, 2], ['33', '67']],
  ['0.002', 'KWD', [1, 1, 1], ['0.001', '0.001', '0.000']],
  ['0.01', 'BRL', [3, 3], ['0.01', '0.00']],
  ['5', 'BRL', [0], []],
])('%s %s, divided by %j, is %j', (amount, currency, weights, shares) => {
  const cents = apportion(toCents({ amount, currency }), named(weights));
  expect(Array.from(cents.values(), (share) => fromCents(share, currency))).toEqual(shares);
});

test('shares add up to the amount, and none is off by a whole cent, however many members there are', async () => {
  const manyWeights = fc.array(fc.integer({ min: 1, max: 1e9 }), { minLength: 1, maxLength: 600, size: 'max' });
  const law = fc.property(fc.bigInt({ min: 1n, max: 10n ** 20n }), manyWeights, (cents, grams) => {
    const shares = [...apportion(cents, named(grams)).values()];
    const whole = BigInt(grams.reduce((a, b) => a + b));
    expect(shares.reduce((a, b) => a + b)).toBe(cents);
    const errors = shares.map((share, n) => share * whole - cents * BigInt(grams[n]!));
    expect(errors.filter((error) => error >= whole || error <= -whole)).toEqual([]);
  });
  await fc.assert(law, { seed: SEED, numRuns: 100 });
});
