// The API reference can say what every event means.
import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { EventCatalogue } from '#kernel';
import { describeEventsForApi } from '#reference/events.ts';
import { catalogue } from '#registry.ts';
import { generateEventMeanings, meaningOf, MEANINGS_FILE } from '../../scripts/event-schemas/meanings.ts';
import { HANDWRITTEN_MEANINGS } from '../../scripts/event-schemas/written-meanings.ts';

const unexplained = (events: EventCatalogue): string[] => events.types().filter((name) => !meaningOf(name));

test('the committed meanings match the texts', () => {
  if (readFileSync(MEANINGS_FILE, 'utf8') !== generateEventMeanings())
    throw new Error('An event’s English sentence or meaning has changed. Run `npm run record`, and commit the result.');
});

test('every event has a sentence in the record, or a line in scripts/event-schemas/written-meanings.ts', () => {
  expect(unexplained(catalogue)).toEqual([]);
});

test('a new event that has neither is found', () => {
  const events = new EventCatalogue([{ BellRung: { wire: 'hamlet.bell-rung.v1', visibility: 'public' } }]);
  expect(unexplained(events)).toEqual(['BellRung']);
});

test('no meaning is written for an event that does not exist', () => {
  expect(catalogue.types()).toEqual(expect.arrayContaining(Object.keys(HANDWRITTEN_MEANINGS)));
});

test('a meaning names only properties that the event’s data has', () => {
  const unknown = describeEventsForApi(catalogue).types.flatMap(({ name, meaning = '', data }) => {
    const known = (data.anyOf ?? [data]).flatMap(({ properties = {} }) => Object.keys(properties));
    return [...meaning.matchAll(/`(\w+)`/g)].flatMap(([, word = '']) =>
      known.includes(word) ? [] : `${name}.${word}`,
    );
  });
  expect(unknown).toEqual([]);
});

test('the schemas leave out what the feed withholds', () => {
  const withheld = describeEventsForApi(catalogue).types.flatMap(({ name, data }) =>
    (catalogue.describe(name).withheld ?? []).map((property) => ({ property, schema: JSON.stringify(data) })),
  );
  expect(withheld).toContainEqual({ property: 'privateKey', schema: expect.stringContaining('"trustee"') });
  expect(withheld.filter(({ property, schema }) => schema.includes(`"${property}"`))).toEqual([]);
});

test('a sentence of the record names the event’s properties, and loses its links', () => {
  expect(describeEventsForApi(catalogue).types).toContainEqual({
    name: 'SiphonAttempted',
    type: 'defence.siphon-attempted.v1',
    meaning: '`party` tried to get some `material` and was refused.',
    data: expect.anything(),
  });
});
