// Turning a phone number, as people write it, into a number to dial.
import { expect, test } from '@jest/globals';
import { readPhoneNumbers } from '#defence/incidents';

const dialled = (text: string) => readPhoneNumbers(text).map((number) => number.dialled);

test.each([
  ['112', '112'],
  ['+44 (0)20 7946 0123', '+442079460123'],
  ['1 (212) 555-0100', '12125550100'],
  ['030/555010', '030555010'],
  ['+49 (0)30 / 555010', '+4930555010'],
  ['212/555-0100', '2125550100'],
  ['030 555010 (212)', '030555010'],
  ['030 555010 ext. 212', '030555010'],
])('%s is one number, dialled as %s', (text, number) => {
  expect(dialled(text)).toEqual([number]);
});

test.each([
  ['030 555010 / 0171 555020', ['030555010', '0171555020']],
  ['030/555010 x12 / 0171/555020', ['030555010', '0171555020']],
  ['555010/555020', ['555010', '555020']],
  ['112 / 110', ['112', '110']],
  ['112 / 030 555010', ['112', '030555010']],
])('%s is two numbers', (text, numbers) => {
  expect(dialled(text)).toEqual(numbers);
});

test.each([
  '030 555010/11',
  '030 555010 0171 555020',
  '555010 (555 020)',
  '+49 30 5550 +49 171 55',
  'ask Kim',
  '112 /',
])('nothing is dialled for %s, because it is unclear', (text) => {
  expect(dialled(text)).toEqual([]);
});
