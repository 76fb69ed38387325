// Loads the data for the members page: members, applicants, role holders and invitations.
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

const MOST = 200;

export interface Holder {
  readonly person: string;
  /** When the term ends. null if it lasts until another decision ends it. */
  readonly until: Instant | null;
  readonly resting: boolean;
}

export interface Members {
  /** The number of members in good standing. */
  readonly total: number;
  readonly applicants: readonly MemberShown[];
  /** PersonIds, sorted by name. */
  readonly members: Page<string>;
  readonly suspended: readonly MemberShown[];
  readonly hasLeft: boolean;
  readonly offices: readonly { readonly role: Office; readonly holders: readonly Holder[] }[];
  /** Open invitations. Empty unless the reader is a steward. */
  readonly invitations: readonly InvitationShown[];
}

/** Returns the page of people that the query string asks for, among those that pass `keep`. */
function pageAmong(visit: Visit, keep: (person: string) => boolean): Promise<Page<string>> {
  const after = visit.query['cursor'] || undefined;
  if (after !== undefined && !visit.people.member.get(after)) throw cursorRejections.InvalidCursor();
  return pageOfPeople(visit, { search: searchIn(visit), after, limit: MOST, keep });
}

/** Meant for members. Any other reader sees only themselves. */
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

/** People whose membership has ended, other than by expulsion. */
export async function formerMembers(visit: Visit): Promise<Page<string>> {
  const left = await inTurns(peopleOn(visit.people.member.scan({ status: 'left' }), ({ key }) => key));
  return pageAmong(visit, (person) => left.has(person));
}

const LISTED = ['member', 'suspended', 'applied', 'left'];

/** The search includes applicants and former members, because the reader may not know a person's status. */
export const peopleFound = (visit: Visit): Promise<Page<string>> =>
  pageAmong(visit, (person) => LISTED.includes(visit.people.member.get(person)?.status ?? ''));
