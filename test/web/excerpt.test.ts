// An excerpt ends between two characters, in any script.
import { expect, test } from '@jest/globals';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';

test.each(['🙂', '👩‍👩‍👧', '🇵🇹', 'é', '銅'])('a row of %s without a space keeps as many whole ones as fit', (character) => {
  expect(shortenToExcerpt(character.repeat(300), 190)).toBe(
    `${character.repeat(Math.floor(189 / character.length))} …`,
  );
});

test('a text with spaces ends after a word', () => {
  expect(shortenToExcerpt('We buy a second scale', 12)).toBe('We buy a …');
});
