// Keeps the roles that people hold, and the history of their terms.
import { instantOf, type Recorded, after } from '#kernel';
import type { Row, RowsOf } from '#runtime';
import type { Office } from '../charter/offices.ts';
import type { communityTables } from './community.rows.ts';
import type { MembershipEvent } from './membership.ts';
import { officeKey } from './office.ts';

type Rows = RowsOf<typeof communityTables>;
type Held = Row<typeof communityTables.role.columns>;
type OfRole = { readonly person: string; readonly role: Office };

const termKey = ({ role, person, grantedAt }: Held): string => `${officeKey(role, person)} ${grantedAt}`;

/** A role that is granted again starts a new term. */
export function beginTerm(rows: Rows, held: Held): void {
  const { resting: _resting, ...term } = held;
  const key = officeKey(held.role, held.person);
  const before = rows.role.current(key);
  if (before) rows.term.change(termKey(before), { endedAt: held.grantedAt });
  rows.role.put(key, held);
  rows.term.put(termKey(held), { ...term, endedAt: null });
}

/** The service notices a term's end a little after it. A member who holds the role for longer has stayed on. */
const NOTICED_WITHIN = { days: 1 };

export function endTerm(rows: Rows, { person, role }: OfRole, time: number): void {
  const key = officeKey(role, person);
  const held = rows.role.require(key);
  const now = instantOf(time);
  const hasRunOut = held.until !== null && held.until <= now;
  const stayedOn =
    hasRunOut && rows.member.current(person)?.status === 'member' && after(held.until, NOTICED_WITHIN) < now;
  rows.term.change(termKey(held), { endedAt: hasRunOut && !stayedOn ? held.until : now });
  rows.role.close(key);
}

/** An outside auditor has no row as a member, or only that of a former one. */
export function grantRole(
  { data, time }: Recorded<Extract<MembershipEvent, { type: 'RoleGranted' }>>,
  rows: Rows,
): void {
  const { person, role, until = null, proposal } = data;
  const { roles = [], status } = rows.member.current(person) ?? {};
  const resting = status === 'suspended';
  if ((status === 'member' || resting) && !roles.includes(role))
    rows.member.change(person, { roles: [...roles, role] });
  beginTerm(rows, { role, person, grantedAt: instantOf(time), until, proposal, resting });
}

export function removeRole({ data, time }: { readonly data: OfRole; readonly time: number }, rows: Rows): void {
  const roles = rows.member.current(data.person)?.roles;
  if (roles) rows.member.change(data.person, { roles: roles.filter((one) => one !== data.role) });
  endTerm(rows, data, time);
}
