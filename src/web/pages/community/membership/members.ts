// Loads the data for the members page: members, applicants and role holders.
import { listMembers, OFFICES, listRoleHolders, type MemberShown, type MembershipState, type Office } from '#community';
import { compareNames } from '#engine/kernel/names';
import { cursorRejections, runInSteps, type Page } from '#runtime';
import { findPageOfPeople, collectPeople } from '#web/kit/members.ts';
import { searchQueryOf } from '#web/kit/find.tsx';
import type { Visit } from '#web/visit.ts';

const NAMES_PER_PAGE = 32;
/** The most applicants, or suspended members, that are listed. */
const MAX_BY_STATUS = 200;

interface Holder {
  readonly person: string;
  readonly resting: boolean;
}

export interface Members {
  /** The number of members in good standing. */
  readonly total: number;
  readonly applicants: readonly MemberShown[];
  /** One page of the members' ids, sorted by name. */
  readonly members: Page<string>;
  readonly suspended: readonly MemberShown[];
  readonly hasLeft: boolean;
  readonly offices: readonly { readonly role: Office; readonly holders: readonly Holder[] }[];
}

/** Loads one page of the people for whom `keep` is true. The search text and the cursor come from the query string. */
function loadPeoplePage(visit: Visit, keep: (person: string) => boolean): Promise<Page<string>> {
  const after = visit.query['cursor'] || undefined;
  if (after !== undefined && !visit.people.member.get(after)) throw cursorRejections.InvalidCursor();
  return findPageOfPeople(visit, { search: searchQueryOf(visit), after, limit: NAMES_PER_PAGE, keep });
}

/** Loads the data for the members page. A reader who is neither a member nor an auditor gets only their own records. */
export async function loadMembersOverview(visit: Visit): Promise<Members> {
  const { people: tables, viewer, open } = visit;
  const listByStatus = (status: MembershipState, more = {}) =>
    listMembers(tables, viewer, open, { status, limit: MAX_BY_STATUS, ...more });
  const roles = listRoleHolders(tables, viewer, open, { limit: 500 }).rows.toSorted((a, b) =>
    compareNames(a.name ?? '', b.name ?? ''),
  );
  return {
    total: tables.member.count({ status: 'member' }),
    applicants: listByStatus('applied', { order: 'newest' }).rows,
    members: await loadPeoplePage(visit, (person) => tables.member.get(person)?.status === 'member'),
    suspended: listByStatus('suspended').rows,
    hasLeft: tables.member.count({ status: 'left' }) > 0,
    offices: OFFICES.map((role) => ({ role, holders: roles.filter((one) => one.role === role) })).filter(
      ({ holders }) => holders.length > 0,
    ),
  };
}

/** Loads one page of the people who resigned or were struck off. Expelled members are not listed. */
export async function loadFormerMembers(visit: Visit): Promise<Page<string>> {
  const left = await runInSteps(collectPeople(visit.people.member.scan({ status: 'left' }), ({ key }) => key));
  return loadPeoplePage(visit, (person) => left.has(person));
}

const SEARCHABLE_STATUSES = ['member', 'suspended', 'applied', 'left'];

/** The search includes applicants and former members, because the reader may not know a person's status. */
export const loadPeopleSearchResults = (visit: Visit): Promise<Page<string>> =>
  loadPeoplePage(visit, (person) => SEARCHABLE_STATUSES.includes(visit.people.member.get(person)?.status ?? ''));
