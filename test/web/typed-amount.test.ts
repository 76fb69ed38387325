// Amounts as people type them.
import { expect, test } from '@jest/globals';
import { listReadings, parseAmount } from '#web/kit/typed-amount.ts';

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

test.each([
  ['1.250', Infinity, ['1.250', '1250']],
  ['Rs 1,250', 4, ['1250', '1.250']],
  ['1.250', 3, ['1.250', '1250']],
  ['1.250', 2, ['1250']],
  ['1.000', 0, ['1000']],
  ['1.5', 0, ['1.5']],
  ['1.2500', Infinity, ['1.2500']],
  ['0.250', Infinity, ['0.250']],
  ['1,250.5', Infinity, ['1250.5']],
  ['Rs.50', 2, ['50', '0.50']],
  ['kr.50', 2, ['50', '0.50']],
  ['kg.50', Infinity, ['50', '0.50']],
  ['रु.50', 2, ['50', '0.50']],
  ['Rs.500', 2, ['500']],
  ['Rs.12.50', 2, ['12.50']],
  ['Rs. 50', 2, ['50']],
  ['Rs .50', 2, ['0.50']],
  ['$.50', 2, ['0.50']],
  ['R$.50', 2, ['0.50']],
  ['lb.50', 2, []],
])('“%s”, with at most %d decimals, can mean %j', (typed, decimals, readings) => {
  expect(listReadings(typed, 'en', ['rs', 'kr', 'kg', 'रु', '$', 'r$'], decimals)).toEqual(readings);
});

test('where nobody is asked, “kg.50” is not an amount', () => {
  expect([parseAmount('kg.50', 'en', ['kg']), parseAmount('kg. 50', 'en', ['kg'])]).toEqual([undefined, '50']);
});
