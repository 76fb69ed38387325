// How a number that somebody types is looked up.
import { expect, test } from '@jest/globals';
import { possibleStoredNumbers } from '#community/register/card-number.ts';

test('a number is looked up as typed first, then with the zeros that an early import may have kept', () => {
  expect(possibleStoredNumbers('47 11').slice(0, 4)).toEqual(['47 11', '4711', '04711', '004711']);
});

test('a number with letters is not padded', () => {
  expect(possibleStoredNumbers('a-7')).toEqual(['a-7', 'A7']);
});
