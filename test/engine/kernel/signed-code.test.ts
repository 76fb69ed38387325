import { expect, test } from '@jest/globals';
import { isSameCode } from '#kernel';

test('a code equals itself', () => {
  expect(isSameCode('c0ffee', 'c0ffee')).toBe(true);
});

test.each([
  ['another letter', 'c0ffef'],
  ['a letter missing', 'c0ffe'],
  ['as many letters, but more bytes', 'c0ffeé'],
])('a code with %s does not match', (_, given) => {
  expect(isSameCode(given, 'c0ffee')).toBe(false);
});
