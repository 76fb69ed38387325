// People in the order of their names, although the views hold only encrypted ones.
import { beforeEach, expect, test } from '@jest/globals';
import { communityView } from '#community';
import type { Event } from '#kernel';
import { NameIndex, type PeopleQuery } from '#community/directory/name-index.service.ts';
import { recorded } from '../../support/given.ts';
import { tablesAfter } from '../../support/memory-tables.ts';

const entered = (names: Record<string, string>): Event => ({
  type: 'MembersEntered',
  data: { members: Object.entries(names).map(([person, name]) => ({ person, name })) },
});
const corrected = (person: string, name: string): Event => ({ type: 'NameCorrected', data: { person, name } });

let index: NameIndex;
let erased: Set<string>;
let opened: number;
beforeEach(() => {
  [erased, opened] = [new Set(), 0];
  index = new NameIndex((sealed) => {
    opened += 1;
    return erased.has(sealed) ? undefined : sealed;
  });
});

async function after(events: readonly Event[], asked: Partial<PeopleQuery> = {}): Promise<string[]> {
  const community = { position: events.length, tables: tablesAfter(communityView, recorded(events)) };
  const found = await index.find(community, { limit: 100, keep: () => true, ...asked });
  return found.map(({ person }) => person);
}

const three = entered({ zara: 'Zara Vega', emile: 'Émile Vega', ada: 'ada Lind' });

test('a list is sorted across its pages, and namesakes are neither lost nor repeated', async () => {
  const names = Array.from({ length: 2_100 }, (_, n) => [`p${n}`, `Kim ${(n * 13) % 700}`] as const);
  const town = [entered(Object.fromEntries(names))];
  const listed: string[] = [];
  for (let page = 0; page < 5; page += 1) listed.push(...(await after(town, { limit: 500, after: listed.at(-1) })));
  const nameOf = new Map<string, string>(names);
  expect(new Set(listed).size).toBe(2_100);
  expect(listed.map((person) => nameOf.get(person))).toEqual(names.map((_, n) => `Kim ${Math.floor(n / 3)}`));
});

test('in a search for several words, a common one does not crowd out a rare one', async () => {
  const matchers = ['a', 'zara'].map((word) => (name: string) => name.includes(word));
  expect(await after([three], { matchers, limit: 1 })).toEqual(['ada', 'zara']);
});

test('a search decrypts only the names that are new, and those that it finds', async () => {
  expect(await after([three])).toEqual(['ada', 'emile', 'zara']);
  opened = 0;
  expect(await after([three, entered({ bo: 'Bo Lind' })], { search: 'vega EMI' })).toEqual(['emile']);
  expect(opened).toBe(2);
});

test('somebody who is renamed moves, and keeps the old name in the past', async () => {
  const renamed = [three, corrected('zara', 'Bea Holm')];
  expect(await after(renamed)).toEqual(['ada', 'zara', 'emile']);
  expect(await after(renamed, { search: 'vega' })).toEqual(['emile']);
  expect(await after([three], { search: 'vega' })).toEqual(['emile', 'zara']);
  expect(await after([three], { search: 'holm' })).toEqual([]);
  expect(await after([...renamed, corrected('zara', 'Zara Vega')])).toEqual(['ada', 'emile', 'zara']);
});

test('an erased name is no longer found, and its place in the list does not give it away', async () => {
  await after([three]);
  erased.add('ada Lind');
  expect(await after([three], { search: 'lind' })).toEqual([]);
  erased.add('Émile Vega');
  expect(await after([three])).toEqual(['zara', 'ada', 'emile']);
});
