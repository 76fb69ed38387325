// Amounts as people type them.
import { expect, test } from '@jest/globals';
import { parseAmount } from '#web/kit/typed-amount.ts';

test.each([
  ['12.5', '12.5', '12.5'],
  [' 12,5 ', '12.5', '12.5'],
  ['1,250', '1250', '1.250'],
  ['1.250', '1.250', '1250'],
  ['0,250', '0.250', '0.250'],
  ['1 250,5', '1250.5', '1250.5'],
  ['12,500,000', '12500000', '12500000'],
  [',5', '0.5', '0.5'],
  ['007', '7', '7'],
])('“%s” is %s in English and %s in German', (typed, english, german) => {
  expect([parseAmount(typed, 'en'), parseAmount(typed, 'de')]).toEqual([english, german]);
});

test.each(['', '-3', '1,2,3', '12 5', '1e3', 'ten', '1'.repeat(16)])('“%s” is not an amount', (typed) => {
  expect(parseAmount(typed, 'en')).toBeUndefined();
});
