// A search with `anyOf` returns the latest rows with each word, as of any position.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Event } from '#kernel';
import { temporal, view } from '#runtime';
import { layoutOf } from '#engine/runtime/views/layout.ts';
import { LiveViewFile } from '#engine/runtime/views/view-file.ts';
import { tablesAt, ViewReader } from '#engine/runtime/views/view-reader.ts';
import { recorded } from '../../../support/given.ts';
import { catalogue } from '../../../support/registry-views.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../../../support/temporary.ts';

type Written = Event<'Written', { readonly key: string; readonly text: string }>;

const notes = view<Written>()({
  name: 'notes',
  version: 1,
  tables: { note: temporal({ text: 'text', shown: 'text' }, [], { text: ['text'] }) },
  project: {
    Written: ({ data: { key, text } }, { note }) =>
      note[note.current(key) ? 'change' : 'open'](key, { text, shown: 'public' }),
  },
});

const written = (key: string, text: string): Written => ({ type: 'Written', data: { key, text } });
const thirty = (key: string, text: (n: number) => string) =>
  Array.from({ length: 30 }, (_, n) => written(`${key}${n}`, text(n)));

const EVENTS = [
  written('both', 'red wool 7'),
  written('rewritten', 'Altglas'),
  ...thirty('red', (n) => `red 7${n}`),
  ...thirty('wool', (n) => `wool carpet${n}`),
  written('rewritten', 'linen'),
];

/** These follow, in a second index, and make it too large to be read whole. */
const MANY = [written('whole', 'carpet'), ...Array.from({ length: 5_000 }, (_, n) => written(`filler${n}`, 'felt'))];

let place: TemporaryDirectory;
let reader: ViewReader;
let large: ViewReader;

function index(name: string, events: readonly Written[]): ViewReader {
  const file = LiveViewFile.create(`${place.path}/${name}.sqlite`, notes, layoutOf(notes), {
    position: 0,
    chain: 'same',
  });
  file.begin();
  for (const event of recorded(events)) file.writer.apply(event, catalogue);
  file.commit({ position: events.length, chain: 'same' });
  file.close();
  return new ViewReader(file.path, notes, { chainAt: () => 'same' });
}

beforeAll(() => {
  place = temporaryDirectory();
  [reader, large] = [index('small', EVENTS), index('large', [...EVENTS, ...MANY])];
});
afterAll(() => {
  reader.close();
  large.close();
  place.remove();
});

const found = (words: string, position = EVENTS.length): string[] =>
  tablesAt(notes, position, () => reader)
    .note.find({ anyOf: words.split(' ').map((word) => [word]), limit: 2 })
    .rows.map(({ key }) => key);

test('each word gives its latest rows, and an old row that has all the words is found too', () => {
  expect(found('red wool nowhere')).toEqual(['red29', 'red28', 'wool29', 'wool28', 'both']);
});

test('the old row that has all the words is found by a filtered search too', () => {
  const { note } = tablesAt(notes, EVENTS.length, () => reader);
  const { rows } = note.find({ anyOf: [['red'], ['wool']], where: { shown: 'public' }, limit: 2 });
  expect(rows.map(({ key }) => key)).toContain('both');
});

test('in a large index, a stem that starts too many words finds only the first of them, and the whole word', () => {
  const { note } = tablesAt(notes, EVENTS.length + MANY.length, () => large);
  const keysFor = (...spellings: string[]) => note.find({ anyOf: [spellings], limit: 50 }).rows.map(({ key }) => key);
  expect(keysFor('carpet')).toHaveLength(25);
  expect(keysFor('carpet')).toContain('whole');
  expect(keysFor('carpet')).not.toContain('wool9');
  expect(keysFor('carpet9', 'carpet')).toContain('wool9');
});

test('a row is found by the text that it had at the position', () => {
  expect([found('glas'), found('linen')]).toEqual([[], ['rewritten']]);
  expect([found('glas', 1), found('glas', 2), found('linen', 2)]).toEqual([[], ['rewritten'], []]);
  expect(found('red', 7)).toEqual(['red4', 'red3']);
});

test('a word finds all the words that start with it, but a number that starts too many finds only itself', () => {
  expect(found('carpet')).toEqual(['wool29', 'wool28']);
  expect(found('72')).toEqual(['red29', 'red28']);
  expect(found('7')).toEqual(['both']);
});
