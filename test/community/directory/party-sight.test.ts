// Who may know which party, and under which name.
import { expect, test } from '@jest/globals';
import {
  communityView,
  FOUNDING_RULES,
  listParties,
  NOTHING_PUBLIC,
  PUBLIC,
  readAnyName,
  readParty,
  withPartiesSeenBy,
  type PartyKind,
} from '#community';
import type { Event, Viewer } from '#kernel';
import { NOON, recorded } from '../../support/given.ts';
import { tablesAfter } from '../../support/memory-tables.ts';

const registered = (party: string, kind: PartyKind, name: string): Event => ({
  type: 'PartyRegistered',
  data: { party, kind, name },
});
const publishes = (names: boolean): Event => ({
  type: 'RulesChanged',
  data: { rules: { ...FOUNDING_RULES, publicity: { ...NOTHING_PUBLIC, names } }, charterRevision: 2 },
});
const renamed: Event = { type: 'PartyRenamed', data: { party: 'rosa', name: 'A neighbour' } };

const founding = { community: 'us', name: 'Mossgate', timeZone: 'UTC', language: 'en', charterText: 'Ours.' };
const BEFORE: readonly Event[] = [
  { type: 'CommunityFounded', data: { ...founding, rules: FOUNDING_RULES, founderInvitations: [] } },
  registered('rosa', 'external', 'Rosa Quispe'),
  registered('acme', 'external', 'Acme'),
  registered('ferry', 'carrier', 'Ferry'),
  registered('kiln', 'facility', 'Kiln'),
];
const ALL = ['Rosa Quispe', 'Acme', 'Ferry', 'Kiln'];

const actingFor = (...parties: string[]): Viewer => ({ ...PUBLIC, person: 'rhea', linked: true, parties });
const MEMBER: Viewer = { ...actingFor(), member: true, roles: ['member'] };
const open = () => undefined;

const tablesOf = (events: readonly Event[]) => tablesAfter(communityView, recorded([...BEFORE, ...events]));
const seenBy = (viewer: Viewer, then: readonly Event[] = [], since: readonly Event[] = []) =>
  withPartiesSeenBy(viewer, tablesOf(then), tablesOf([...then, ...since]));
const namesFor = (...asked: Parameters<typeof seenBy>) =>
  listParties(seenBy(...asked), asked[0], open, {}).rows.flatMap(({ name, formerNames }) => [...formerNames, name]);

test.each<[string, Viewer, string[]]>([
  ['a visitor knows no party', PUBLIC, []],
  ['an applicant knows no party', actingFor(), []],
  ['a buyer knows her own, our facilities and the carriers', actingFor('acme'), ['Acme', 'Ferry', 'Kiln']],
  ['a carrier knows whom it can deliver to', actingFor('ferry'), ALL],
  ['a suspended member knows whom a vote is about', { ...actingFor(), isInvolvedIn: () => true }, ALL],
  ['a member knows them all', MEMBER, ALL],
  ['an auditor from outside knows them all', { ...actingFor(), roles: ['auditor'] }, ALL],
  ['a read key knows them all', { ...PUBLIC, accessKey: 'read' }, ALL],
])('with nothing chosen, %s', (_, viewer, names) => {
  expect(namesFor(viewer)).toEqual(names);
});

test('a party that the reader may not know cannot be looked up, named or counted', () => {
  const tables = seenBy(PUBLIC);
  expect(readParty(tables, PUBLIC, open, 'rosa')).toBeUndefined();
  expect(readAnyName(tables, 'rosa', PUBLIC, open)).toBeUndefined();
  expect([tables.party.count(), ...tables.party.scan()]).toEqual([0]);
});

test('nor is it listed as an affiliate', () => {
  const declared: Event = { type: 'AffiliateDeclared', data: { party: 'acme', affiliate: 'rosa' } };
  const affiliatesFor = (viewer: Viewer) => readParty(seenBy(viewer, [declared]), viewer, open, 'acme')?.affiliates;
  expect([affiliatesFor(actingFor('acme')), affiliatesFor(MEMBER)]).toEqual([[], ['rosa']]);
});

test('publishing names publishes no facility and no former name, not even in the past', () => {
  const today = ['A neighbour', 'Acme', 'Ferry'];
  expect(namesFor(PUBLIC, [renamed, publishes(true)])).toEqual(today);
  expect(namesFor(PUBLIC, [], [renamed, publishes(true)])).toEqual(today);
});

test('members and the party itself read its former names', () => {
  for (const viewer of [MEMBER, actingFor('rosa')])
    expect(namesFor(viewer, [renamed]).slice(0, 2)).toEqual(['Rosa Quispe', 'A neighbour']);
});

test.each<Event>([
  { type: 'PartyRetired', data: { party: 'rosa' } },
  { type: 'PartyJoined', data: { party: 'rosa', into: 'acme' } },
])('after $type the entry is not public, not even in the past', (retired) => {
  expect(namesFor(PUBLIC, [publishes(true)], [retired])).toEqual(['Acme', 'Ferry']);
});

test('names that are no longer published are gone from the past too', () => {
  expect(namesFor(PUBLIC, [publishes(true)], [publishes(false)])).toEqual([]);
});

test('a protocol publishes the present names of the parties in it, also once it is repealed', () => {
  const clauses = [{ kind: 'untouchable', id: 'c', materials: ['tin'], parties: ['rosa'], exceptions: ['kiln'] }];
  const enacted: Event = { type: 'ProtocolEnacted', data: { protocol: 'tin', clauses, charterRevision: 2 } };
  const repealed: Event = { type: 'ProtocolRepealed', data: { protocol: 'tin', charterRevision: 3 } };
  expect(namesFor(PUBLIC, [renamed, enacted, repealed])).toEqual(['A neighbour', 'Kiln']);
});

test.each([
  [{ parties: ['acme'], exceptions: [] }, 'Acme'],
  [{ parties: 'all-external', exceptions: ['ferry'] }, 'Ferry'],
])('a barrier against %j publishes only the name of %s', (scope, name) => {
  const raised: Event = { type: 'BarrierRaised', data: { scope, until: NOON, charterRevision: 2 } };
  expect(namesFor(PUBLIC, [raised])).toEqual([name]);
});
