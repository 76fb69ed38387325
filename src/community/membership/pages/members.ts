// Who belongs here and who does what, as plain data.
import {
  invitationsShown,
  membersShown,
  OFFICES,
  rolesShown,
  type InvitationShown,
  type MemberShown,
  type Office,
} from '#community';
import type { Instant } from '#kernel';
import { cursorRejections, inTurns, type Page } from '#runtime';
import { pageOfPeople, peopleOn } from '#web/kit/members.ts';
import { compareNames } from '#web/kit/order.ts';
import { searchIn } from '#web/kit/find.tsx';
import type { Visit } from '#web/visit.ts';

/** Names on a page. */
const MOST = 200;

export interface Holder {
  readonly person: string;
  /** When the term ends; null: until another decision. */
  readonly until: Instant | null;
  readonly resting: boolean;
}

export interface Members {
  /** Members in good standing. */
  readonly total: number;
  readonly applicants: readonly MemberShown[];
  /** PersonIds, in the order of their names. */
  readonly members: Page<string>;
  readonly suspended: readonly MemberShown[];
  readonly hasLeft: boolean;
  readonly offices: readonly { readonly role: Office; readonly holders: readonly Holder[] }[];
  /** Open ones, for stewards. */
  readonly invitations: readonly InvitationShown[];
}

/** The page that the visit's address asks for. */
function pageAmong(visit: Visit, keep: (person: string) => boolean): Promise<Page<string>> {
  const after = visit.query['cursor'] || undefined;
  if (after !== undefined && !visit.people.member.get(after)) throw cursorRejections.InvalidCursor();
  return pageOfPeople(visit, { search: searchIn(visit), after, limit: MOST, keep });
}

/** For members; others see no more than themselves. */
export async function membersIn(visit: Visit): Promise<Members> {
  const { people: tables, viewer, open } = visit;
  const of = (status: string, more = {}) => membersShown(tables, viewer, open, { status, limit: MOST, ...more });
  const roles = rolesShown(tables, viewer, open, { limit: 500 }).rows.toSorted((a, b) =>
    compareNames(a.name ?? '', b.name ?? ''),
  );
  return {
    total: tables.member.count({ status: 'member' }),
    applicants: of('applied', { order: 'newest' }).rows,
    members: await pageAmong(visit, (person) => tables.member.get(person)?.status === 'member'),
    suspended: of('suspended').rows,
    hasLeft: tables.member.count({ status: 'left' }) > 0,
    offices: OFFICES.map((role) => ({ role, holders: roles.filter((one) => one.role === role) })).filter(
      ({ holders }) => holders.length > 0,
    ),
    invitations: viewer.roles.includes('steward')
      ? invitationsShown(tables, viewer, { limit: MOST, order: 'newest' }).rows.filter(
          ({ purpose }) => purpose === 'member',
        )
      : [],
  };
}

/** Those whose membership has ended, other than by expulsion. */
export async function formerMembers(visit: Visit): Promise<Page<string>> {
  const left = await inTurns(peopleOn(visit.people.member.scan({ status: 'left' }), ({ key }) => key));
  return pageAmong(visit, (person) => left.has(person));
}

const LISTED = ['member', 'suspended', 'applied', 'left'];

/** A search also finds applicants and former members, since whoever looks for somebody may not know. */
export const peopleFound = (visit: Visit): Promise<Page<string>> =>
  pageAmong(visit, (person) => LISTED.includes(visit.people.member.get(person)?.status ?? ''));
