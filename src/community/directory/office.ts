// An office is the list of who holds a role, with one stream per role. The list lags behind the memberships, so a
// listed person counts only if their own membership confirms the role.
// A command that removes a role loads the memberships of enough other holders to meet the charter's minimum. It is
// written only if they are unchanged. That stops two replicas from removing the last two holders at once.
import {
  accept,
  decider,
  describeEvents,
  ignoreUnknown,
  type Act,
  type Decision,
  type Event,
  type Recorded,
} from '#kernel';
import type { Load } from '#runtime';
import { CHARTER_STREAM, charter } from '../charter/charter.ts';
import { holdsRole, membership, memberStream, type Membership, outsideAuditTermOf } from './membership.ts';
import { OFFICES, type Office } from '../charter/offices.ts';
import type { KeepOffice } from '../membership/office.commands.ts';
import type { PersonId } from './person.ts';
import { minimumHoldersOf, type Rules } from '../charter/rules.ts';

export const officeStream = (role: Office): string => `office-${role}`;

export const officeKey = (role: string, person: PersonId): string => `${role}/${person}`;

export type OfficeEvent =
  | Event<'OfficeEntered', { readonly role: Office; readonly person: PersonId }>
  | Event<'OfficeVacated', { readonly role: Office; readonly person: PersonId }>;

export const officeEvents = describeEvents<OfficeEvent>({
  OfficeEntered: { wire: 'community.office-entered.v1', visibility: 'community' },
  OfficeVacated: { wire: 'community.office-vacated.v1', visibility: 'community' },
});

/** The holders' ids, in the order they were added. */
export type OfficeRegister = readonly PersonId[];

export const officeDecider = decider<OfficeEvent, OfficeRegister>()({
  name: 'office',
  initial: [],
  decide: {
    /** Records whether the person holds the role at this point in the log. */
    KeepOffice(
      { role, person }: KeepOffice,
      _: OfficeRegister,
      { holder }: { readonly holder: Membership } & Act,
    ): Decision<OfficeEvent> {
      const isHeld = holdsRole(holder, role) || (role === 'auditor' && outsideAuditTermOf(holder) !== undefined);
      return accept({ type: isHeld ? 'OfficeEntered' : 'OfficeVacated', data: { role, person } });
    },
  },
  evolve(state: OfficeRegister, { type, data: { person } }: Recorded<OfficeEvent>): OfficeRegister {
    const others = state.filter((one) => one !== person);
    if (type === 'OfficeEntered') return [...others, person];
    return type === 'OfficeVacated' ? others : ignoreUnknown(state, type);
  },
});

/** The people who hold a role and are not suspended. */
export const loadRoleHolders = (role: Office, load: Load): readonly PersonId[] =>
  load(officeDecider, officeStream(role)).filter((person) => holdsRole(load(membership, memberStream(person)), role));

/** Whether a role's other holders are fewer than the charter requires. Reads no more of them than it needs. */
export function needsSuccessor(rules: Rules, role: Office, others: Iterable<unknown>): boolean {
  const holders = others[Symbol.iterator]();
  for (let missing = minimumHoldersOf(rules, role); missing > 0; missing -= 1) if (holders.next().done) return true;
  return false;
}

function* loadOtherHolders(role: Office, person: PersonId, load: Load): Generator<PersonId> {
  for (const other of load(officeDecider, officeStream(role)))
    if (other !== person && holdsRole(load(membership, memberStream(other)), role)) yield other;
}

/** Finds the roles that would have fewer holders than the charter requires if this person lost them. */
export function findIndispensableRoles(roles: readonly string[], person: PersonId, load: Load): Office[] {
  const self = load(charter, CHARTER_STREAM);
  if (self.status === 'absent') return [];
  return OFFICES.filter(
    (role) => roles.includes(role) && needsSuccessor(self.rules, role, loadOtherHolders(role, person, load)),
  );
}
