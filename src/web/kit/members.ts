// Lists members and parties by name, as options for forms.
import { isActiveParty, type PeopleQuery, type CommunityTables } from '#community';
import { compareNames, nameKeyOf, tellApart } from '#engine/kernel/names';
import { matchesSearch } from '#engine/kernel/search';
import type { Page } from '#runtime';
import type { Visit } from '../visit.ts';
import { sortByName } from './order.ts';

export interface Named {
  readonly id: string;
  readonly name: string;
}

/** For example: `Ada, Bea and Caio`, or with "or". */
export const formatNames = (visit: Visit, people: readonly string[], type?: 'disjunction'): string =>
  visit.say.list(people.map((one) => visit.name(one)).toSorted(compareNames), type);

/** The maximum number of members in a list, with or without a search. */
export const MAX_LISTED = 300;

type MemberRow = NonNullable<ReturnType<CommunityTables['member']['get']>>;

/**
 * Searches everyone who ever applied or was imported from a register, and returns them sorted by name. `keep` filters
 * the results.
 */
export async function findPeople(
  visit: Visit,
  search: string | undefined,
  keep: (row: MemberRow) => boolean = () => true,
  limit = MAX_LISTED,
): Promise<Named[]> {
  const passesFilter = (person: string): boolean => {
    const row = visit.people.member.get(person);
    return row !== undefined && keep(row);
  };
  const found = await visit.listNamedPeople({ search, limit, keep: passesFilter });
  return found.flatMap(({ person: id, name }) => (name === undefined ? [] : [{ id, name }]));
}

export const searchMembers = (visit: Visit, search?: string): Promise<readonly Named[]> =>
  findPeople(visit, search, ({ status }) => status === 'member');

/** The members who can act for themselves. Show `WithoutSignIn` next to such a list. */
export const searchMembersWithSignIn = (visit: Visit, search?: string): Promise<readonly Named[]> =>
  findPeople(visit, search, ({ status, onPaper }) => status === 'member' && !onPaper);

export function filterByName<T extends Named>(some: readonly T[], search: string | undefined): T[] {
  const fits = matchesSearch(search);
  return some.filter(({ name }) => fits(name));
}

/** Returns one page of people. Pass the result's `next` as `after` to get the following page. */
export async function findPageOfPeople(visit: Visit, asked: PeopleQuery): Promise<Page<string>> {
  const found = await visit.listNamedPeople({ ...asked, limit: asked.limit + 1 });
  const rows = found.slice(0, asked.limit).map(({ person }) => person);
  const next = rows.at(-1);
  return next !== undefined && found.length > asked.limit ? { rows, next } : { rows };
}

/** The number of rows to read between yields: about a millisecond of work. */
const ROWS_PER_YIELD = 250;

/**
 * Collects the person ids in `rows` into a set. When only a few people in a large community match, filtering by this
 * set is faster than looking each person up.
 */
export function* collectPeople<R>(
  rows: Iterable<R>,
  personOf: (row: R) => string,
): Generator<void, ReadonlySet<string>> {
  const people = new Set<string>();
  for (const row of rows) if (people.add(personOf(row)).size % ROWS_PER_YIELD === 0) yield;
  return people;
}

export const areManyMembers = ({ people }: Visit): boolean => people.member.count({ status: 'member' }) > MAX_LISTED;

/** Lists the parties of one kind that are neither expelled nor retired, sorted by name. Twins are told apart. */
export function listActiveParties({ people }: Visit, kind: 'facility' | 'external' | 'carrier'): Named[] {
  const parties = sortByName(people.party.scan({ kind })).filter(({ standing }) => standing !== 'retired');
  const byName = Map.groupBy(parties, ({ name }) => nameKeyOf(name));
  return parties.filter(isActiveParty).map(({ key: id, name }) => {
    const twins = (byName.get(nameKeyOf(name)) ?? []).map(({ key }) => key);
    return { id, name: tellApart(name, id, twins) };
  });
}

export const isOutsider = ({ people }: Visit, party: string): boolean =>
  (people.party.get(party)?.kind ?? 'facility') !== 'facility';
