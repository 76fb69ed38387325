// Members and parties by name: for lists that somebody chooses from.
import { isActiveParty, type CommunityTables } from '#community';
import { matching } from '#engine/kernel/search';
import type { Page } from '#runtime';
import type { PeopleAsked } from '../name-index.ts';
import type { Visit } from '../visit.ts';
import { byName } from './order.ts';

export interface Named {
  readonly id: string;
  readonly name: string;
}

/** Members listed without a search; a search lists as many of those that it finds. */
export const MOST_LISTED = 300;

type MemberRow = NonNullable<ReturnType<CommunityTables['member']['get']>>;

/** Looks through everybody who ever applied or was on a register; `keep` narrows that. In the order of their names. */
export async function findPeople(
  visit: Visit,
  search: string | undefined,
  keep: (row: MemberRow) => boolean = () => true,
  limit = MOST_LISTED,
): Promise<Named[]> {
  const isKept = (person: string): boolean => {
    const row = visit.people.member.get(person);
    return row !== undefined && keep(row);
  };
  const found = await visit.peopleNamed({ search, limit, keep: isKept });
  return found.flatMap(({ person: id, name }) => (name === undefined ? [] : [{ id, name }]));
}

export const membersNamed = (visit: Visit, search?: string): Promise<readonly Named[]> =>
  findPeople(visit, search, ({ status }) => status === 'member');

export function namedLike<T extends Named>(some: readonly T[], search: string | undefined): T[] {
  const fits = matching(search);
  return some.filter(({ name }) => fits(name));
}

/** `after`: the last person of the page before. `next` is the same for the page that follows. */
export async function pageOfPeople(visit: Visit, asked: PeopleAsked): Promise<Page<string>> {
  const found = await visit.peopleNamed({ ...asked, limit: asked.limit + 1 });
  const rows = found.slice(0, asked.limit).map(({ person }) => person);
  return found.length > asked.limit ? { rows, next: rows.at(-1) as string } : { rows };
}

/** Rows read between two steps: about a millisecond. */
const STEP = 250;

/** The people on some rows. A few among a city's are told apart faster by this than by looking everybody up. */
export function* peopleOn<R>(rows: Iterable<R>, personOf: (row: R) => string): Generator<void, ReadonlySet<string>> {
  const people = new Set<string>();
  for (const row of rows) if (people.add(personOf(row)).size % STEP === 0) yield;
  return people;
}

export const areManyMembers = ({ people }: Visit): boolean => people.member.count({ status: 'member' }) > MOST_LISTED;

/** Parties of a kind that were neither expelled nor retired, in the order of their names. */
export const partiesNamed = ({ people }: Visit, kind: 'facility' | 'external' | 'carrier'): Named[] =>
  byName(people.party.scan({ kind }))
    .filter(isActiveParty)
    .map(({ key, name }) => ({ id: key, name }));
