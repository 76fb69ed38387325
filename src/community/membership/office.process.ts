// Processes that keep each role's list of holders up to date, and end terms when they expire.
import { owes, process, type Process } from '#runtime';
import { OFFICES, type MembershipEvent, type Office } from './membership.ts';
import type { Role } from '#kernel';
import type { EndRole, KeepOffice } from './office.commands.ts';
import { officeKey, type OfficeEvent } from './office.ts';

type OfRole = { readonly data: { readonly person: string; readonly role: Office } };
const itsKey = ({ data: { person, role } }: OfRole): string => officeKey(role, person);
const moved = (event: OfRole) => ({ key: itsKey(event), data: { person: event.data.person, role: event.data.role } });

type WithRoles = { readonly data: { readonly person: string; readonly roles: readonly Role[] } };
const officesIn = ({ data: { roles } }: WithRoles): Office[] => OFFICES.filter((role) => roles.includes(role));
const movedAll = (event: WithRoles) =>
  officesIn(event).map((role) => moved({ data: { person: event.data.person, role } }));
const allKeys = (event: WithRoles): string[] => officesIn(event).map((role) => officeKey(role, event.data.person));

/** Admissions trigger it too, so that the lists also include roles granted before the lists existed. */
export const officeKeeping = process<MembershipEvent | OfficeEvent>()({
  name: 'office-keeping',
  version: 2,
  opens: {
    MemberAdmitted: movedAll,
    RoleGranted: moved,
    RoleRecalled: moved,
    RoleEnded: moved,
    RoleLaidDown: moved,
    MemberSuspended: movedAll,
    MemberReinstated: movedAll,
    MemberLeft: movedAll,
    MemberExpelled: movedAll,
  },
  discharges: { OfficeEntered: itsKey, OfficeVacated: itsKey },
  run: ({ data }) => owes<KeepOffice>('KeepOffice', data as KeepOffice),
});

export const termEnding = process<MembershipEvent>()({
  name: 'term-ending',
  version: 2,
  opens: {
    RoleGranted: ({ data: { person, role, until } }) =>
      until === undefined ? undefined : { key: officeKey(role, person), due: until, data: { person, role, until } },
  },
  discharges: {
    RoleGranted: itsKey,
    RoleRecalled: itsKey,
    RoleEnded: itsKey,
    RoleLaidDown: itsKey,
    MemberLeft: allKeys,
    MemberExpelled: allKeys,
  },
  run: ({ data }) => owes<EndRole>('EndRole', data as EndRole),
});

export const officeProcesses: readonly Process[] = [officeKeeping, termEnding];
