// The record has a sentence for every kind of entry. The tours check the sentences against real events.
import { expect, test } from '@jest/globals';
import { catalogue } from '#registry.ts';
import { wordsIn } from '#web/site/words.ts';
import { eventTextsOf } from '#web/words/event-texts.ts';

const shown = catalogue.types().filter((type) => !catalogue.describe(type).isBookkeeping);

test.each(['en', 'de', 'pt', 'pt-BR'] as const)('every kind of entry has a whole sentence in %s', (language) => {
  const { recordSentences } = eventTextsOf(wordsIn(language));
  expect(shown.filter((type) => !(type in recordSentences))).toEqual([]);
  expect(Object.values(recordSentences).filter((text) => !/[.”“»]$/.test(text))).toEqual([]);
});

test('no sentence is written for a kind of entry that the record does not show', () => {
  const keys = Object.keys(eventTextsOf(wordsIn('en')).recordSentences);
  expect(keys.filter((key) => !shown.includes(key.replace(/ .*/, '')))).toEqual([]);
});
