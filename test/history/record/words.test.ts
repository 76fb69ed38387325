// The record has a text for every event.
import { expect, test } from '@jest/globals';
import { isBookkeepingEvent } from '#history/record';
import { catalogue } from '#registry.ts';
import { wordsIn } from '#web/words';
import { eventTextsOf } from '#web/words/event-texts.ts';

test('every event has a sentence or a label', () => {
  const shown = catalogue.types().filter((type) => !isBookkeepingEvent(type));
  const { recordSentences, recordLabels, acts } = eventTextsOf(wordsIn('en'));
  const worded = Object.keys({ ...recordSentences, ...recordLabels }).map((key) => key.replace(/ .*/, ''));
  expect(shown.filter((type) => !worded.includes(type) && !(type in acts))).toEqual([]);
  expect(worded.filter((type) => !shown.includes(type))).toEqual([]);
});
