// Singular and plural, numbers in words, capitals.
export const count = (n: number, one: string, many: string): string => (n === 1 ? one : many);

const NUMBERS = [
  'no',
  'one',
  'two',
  'three',
  'four',
  'five',
  'six',
  'seven',
  'eight',
  'nine',
  'ten',
  'eleven',
  'twelve',
];

/** Spells out small numbers, for use in sentences. */
export const spelled = (n: number): string => NUMBERS[n] ?? String(n);

export const first = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}`;

export const nth = (i: number): string => ['first', 'second', 'third', 'fourth', 'fifth', 'sixth'][i] ?? `${i + 1}th`;
