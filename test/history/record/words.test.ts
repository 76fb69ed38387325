// The record has words for every event, in every language.
import { expect, test } from '@jest/globals';
import { actName } from '#personal/my-page/pages/act-name.ts';
import { collectTemplates } from '#history/record/pages/sentences.ts';
import { WORDS } from '#web/words';
import { isRoutine } from '#history/record';
import { catalogue } from '#registry.ts';

const told = catalogue.types().filter((type) => !isRoutine(type));
const english = Object.keys(collectTemplates(WORDS.en));

test('every event has a sentence or a label', () => {
  const worded = new Set([...english.map((key) => key.split(' ')[0]), ...Object.keys(WORDS.en.record.labels)]);
  expect(told.filter((type) => !worded.has(type) && actName(WORDS.en, type) === undefined)).toEqual([]);
  expect([...worded].filter((type) => !told.includes(type ?? ''))).toEqual([]);
});

test.each(['de', 'pt'] as const)('a sentence names the same things in %s as in English', (language) => {
  const slotsIn = (words: typeof WORDS.en) =>
    Object.entries(collectTemplates(words)).map(([key, template]) => [key, new Set(template.match(/\{[\w.]+\}/g))]);
  expect(Object.fromEntries(slotsIn(WORDS[language]))).toEqual(Object.fromEntries(slotsIn(WORDS.en)));
});
