// Every text field of every command gets a word of its own. A visitor then reads all that she can, and looks for them.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { PublicWhen } from '#validation';
import { kindOf } from '../../support/crawler.ts';
import { journey } from '../../support/journey.ts';
import { buildOn, decide, type Decided } from './decisions.ts';
import { publishPicture, work } from './everyday.ts';
import { PREFIX, type Mark } from './marks.ts';
import { fillRoutes, isFoundBySearch, readEverything } from './reading.ts';
import { openMarkedTown, type MarkedTown } from './town.ts';

journey();

let town: MarkedTown;
let decided: Decided;
/** What was typed while decisions were private, and the log position at which that ended. */
let earlier: { readonly marks: ReadonlySet<Mark>; readonly position: number };

beforeAll(async () => {
  town = await openMarkedTown();
  decided = await decide(town, 'copper');
  await work(town, 'copper');
  earlier = { marks: new Set(town.marks.all), position: await town.head() };
});
afterAll(() => town?.close());

/** Returns a function that lists the marks in a text, in any letter case. */
function createFinder(marks: readonly Mark[]): (text: string) => Mark[] {
  const byWord = new Map(marks.map((mark) => [mark.word.toLowerCase(), mark]));
  const pattern = new RegExp([...byWord.keys()].map((word) => RegExp.escape(word)).join('|'), 'gi');
  return (text) => (text.match(pattern) ?? []).flatMap((word) => byWord.get(word.toLowerCase()) ?? []);
}

/** The kinds of address at which a visitor finds each mark. */
async function readAsVisitor(asOf?: number): Promise<Map<Mark, Set<string>>> {
  const find = createFinder(town.marks.all);
  const found = new Map<Mark, Set<string>>();
  const note = (mark: Mark, where: string) => found.set(mark, (found.get(mark) ?? new Set()).add(where));
  for await (const { where, text } of readEverything(town, town.anybody, asOf))
    for (const mark of new Set(find(text))) note(mark, decodeURI(kindOf(where)));
  for (const mark of town.marks.all)
    if (mark.word.startsWith(PREFIX) && (await isFoundBySearch(town, mark.word))) note(mark, 'a search for it');
  return found;
}

/** Each as `field: where it was found`. */
function listLeaks(found: ReadonlyMap<Mark, ReadonlySet<string>>, published: readonly PublicWhen[]): string[] {
  const isPublic = (mark: Mark) =>
    published.some((when) => mark.publicWhen.has(when)) ||
    (mark.publicWhen.has('decision') && !earlier.marks.has(mark));
  return [...found].filter(([mark]) => !isPublic(mark)).map(([{ field }, at]) => `${field}: ${[...at].join(', ')}`);
}

describe('in a town that has chosen nothing', () => {
  test('a steward or an auditor finds every word, except the reasons that a judge keeps in his own data', async () => {
    const find = createFinder(town.marks.all);
    const missing = new Set(town.marks.all);
    const judged = town.marks.latest('JudgeSuspension.reasons');
    expect(find(JSON.stringify(await town.reads(town.arno, '/my-page/data')))).toContain(judged);
    missing.delete(judged);
    // Only an auditor still reads the words that were corrected.
    for (const reader of [town.zara, town.anke])
      for await (const { text } of readEverything(town, reader)) {
        for (const mark of find(text)) missing.delete(mark);
        if (missing.size === 0) break;
      }
    expect([...missing].map(({ field }) => field)).toEqual([]);
  });

  test('a visitor finds only the texts that are always public, and what is in force', async () => {
    const found = await readAsVisitor();
    expect(listLeaks(found, ['always'])).toEqual([]);
    expect(found.get(town.marks.latest('ReviseProposal.prose'))).toContain('/protocols/:');
  });
});

test('once decisions are opened up, she finds the new ones, and no earlier word', async () => {
  await town.adopts(await town.admitted('Open up', { kind: 'change-rules', rules: { privateDecisions: false } }));
  await buildOn(town, decided);
  await decide(town, 'brass');
  const found = await readAsVisitor(earlier.position);
  expect(listLeaks(found, ['always'])).toEqual([]);
  expect([...(found.get(town.marks.latest('NoteItem.note')) ?? [])]).toEqual(
    expect.arrayContaining(['/sessions/:/minutes', '/feed', 'a search for it']),
  );
});

test('once figures, names and pictures are published too, she finds only their texts besides', async () => {
  const publicity = { totals: true, outflows: true, names: true, pictures: true };
  await town.adopts(await town.admitted('Publish', { kind: 'change-rules', rules: { publicity } }));
  await publishPicture(town);
  const found = await readAsVisitor();
  expect(listLeaks(found, ['always', 'outflow', 'party', 'picture'])).toEqual([]);
  expect(found.has(town.marks.latest('DescribeMedium.description'))).toBe(true);
});

// If this fails, send the command in a scene.
test('every text field has been filled in', () => {
  expect(town.marks.unfilledFields()).toEqual([]);
});

test('every route and page is read, unless its address is a secret or its subject has no text', () => {
  const unread = fillRoutes(town).flatMap(({ route, paths }) => (paths.length === 0 ? route : []));
  const secret = /\{(code|link|receipt)\}/;
  const withoutText = /\{(account|change|count|hold|rule)\}|thefts\/\{lot\}/;
  expect(unread.filter((route) => !secret.test(route) && !withoutText.test(route))).toEqual([]);
});
