// Processes that keep each role's list of holders up to date, and end terms when they expire.
import { commandToRun, process, type Process } from '#runtime';
import type { MembershipEvent } from '../directory/membership.ts';
import { officesAmongRoles, type Office } from '../charter/offices.ts';
import type { Role } from '#kernel';
import type { EndRole, KeepOffice } from './office.commands.ts';
import { officeKey, type OfficeEvent } from '../directory/office.ts';

type OfRole = { readonly data: { readonly person: string; readonly role: Office } };
const officeKeyOf = ({ data: { person, role } }: OfRole): string => officeKey(role, person);
const toOfficeUpdate = (event: OfRole) => ({
  key: officeKeyOf(event),
  data: { person: event.data.person, role: event.data.role },
});

type WithRoles = { readonly data: { readonly person: string; readonly roles: readonly Role[] } };
const officeUpdatesForAllRoles = (event: WithRoles) =>
  officesAmongRoles(event.data).map((role) => toOfficeUpdate({ data: { person: event.data.person, role } }));
const officeKeysOf = (event: WithRoles): string[] =>
  officesAmongRoles(event.data).map((role) => officeKey(role, event.data.person));

/**
 * Updates a role's list of holders whenever somebody gains or loses the role. It also runs on admissions, so that the
 * lists include roles that were granted before the lists existed.
 */
export const officeKeepingProcess = process<MembershipEvent | OfficeEvent, KeepOffice>()({
  name: 'office-keeping',
  version: 2,
  opens: {
    MemberAdmitted: officeUpdatesForAllRoles,
    RoleGranted: toOfficeUpdate,
    RoleRecalled: (event) => (event.data.notHeld ? undefined : toOfficeUpdate(event)),
    RoleEnded: toOfficeUpdate,
    RoleLaidDown: toOfficeUpdate,
    MemberSuspended: officeUpdatesForAllRoles,
    MemberReinstated: officeUpdatesForAllRoles,
    MemberLeft: officeUpdatesForAllRoles,
    MemberExpelled: officeUpdatesForAllRoles,
  },
  discharges: { OfficeEntered: officeKeyOf, OfficeVacated: officeKeyOf },
  run: ({ data }) => commandToRun('KeepOffice', data),
});

export const termEndingProcess = process<MembershipEvent, EndRole>()({
  name: 'term-ending',
  version: 2,
  opens: {
    RoleGranted: ({ data: { person, role, until } }) =>
      until === undefined ? undefined : { key: officeKey(role, person), due: until, data: { person, role, until } },
  },
  discharges: {
    RoleGranted: officeKeyOf,
    RoleRecalled: officeKeyOf,
    RoleEnded: officeKeyOf,
    RoleLaidDown: officeKeyOf,
    MemberLeft: officeKeysOf,
    MemberExpelled: officeKeysOf,
  },
  run: ({ data }) => commandToRun('EndRole', data),
});

export const officeProcesses: readonly Process[] = [officeKeepingProcess, termEndingProcess];
