// How a text became another one, word by word.
import { describe, expect, test } from '@jest/globals';
import { diffPassages } from '#governance/deliberation/text-diff.ts';

/** `[gone]` and `{new}`. */
const told = (from: string, to: string): string =>
  diffPassages(from, to)
    .map(({ text, how }) => ({ kept: text, lost: `[${text}]`, gained: `{${text}}` })[how])
    .join('');

describe('a reader sees', () => {
  test.each([
    ['Silk stays.', 'Silk stays.', 'Silk stays.'],
    ['No shredder runs at night.', 'No shredder runs on Sundays.', 'No shredder runs [at night]{on Sundays}.'],
    ['Silk stays here.', 'Our glass stays here.', '[Silk ]{Our glass }stays here.'],
    ['Silk and glass stay.', 'Silk stays.', 'Silk [and glass stay]{stays}.'],
    ['', 'A bench.', '{A bench.}'],
  ])('%s → %s as %s', (from, to, shown) => {
    expect(told(from, to)).toBe(shown);
  });

  test('both texts whole, whatever has changed', () => {
    const from = 'One two  three.\nFour, five: six!\n\n7 eight';
    const to = 'Two one three.\n\nFour; fünf, six? eight 7';
    const kept = (how: string): string =>
      diffPassages(from, to)
        .filter((one) => one.how !== how)
        .map(({ text }) => text)
        .join('')
        .replaceAll(/\s+/g, '');
    expect([kept('gained'), kept('lost')]).toEqual([from, to].map((text) => text.replaceAll(/\s+/g, '')));
  });

  test('a completely rewritten text as two separate texts, without delay', () => {
    const [from, to] = ['a', 'b'].map((letter) =>
      Array.from({ length: 20_000 }, (_, i) => `${letter}${i}`).join(' '),
    ) as [string, string];
    expect(diffPassages(from, to).map(({ how }) => how)).toEqual(['lost', 'gained']);
  });
});
