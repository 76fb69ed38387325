// Follow-up steps after somebody accepts an invitation or the charter: linking, applying, admission and appointment.
import { process, commandToRun } from '#runtime';
import type { CharterEvent } from '../charter/charter.events.ts';
import type { InvitationEvent } from './invitation.ts';
import type { AdmitFounder, ApplyForMembership } from '../membership/membership.commands.ts';
import type { MembershipEvent } from '../directory/membership.ts';
import type { AppointRepresentative } from '../parties/party.commands.ts';
import type { PartyEvent } from '../directory/party.ts';
import type { LinkPerson } from './person.commands.ts';
import type { PersonEvent } from '../directory/person.ts';

const FIRST_FOUNDER = 'first-founder';

/**
 * Links a person's identity to the community once they accept an invitation. The first founder is linked when they
 * found the community.
 */
export const personLinkingProcess = process<InvitationEvent | CharterEvent | PersonEvent, LinkPerson>()({
  name: 'linking-persons',
  version: 1,
  opens: {
    CommunityFounded: ({ data }) => ({ key: FIRST_FOUNDER, data: { person: data.firstFounder } }),
    InvitationAccepted: ({ data: { invitation, person } }) => ({ key: invitation, data: { person, invitation } }),
  },
  discharges: { PersonLinked: ({ data }) => data.invitation ?? FIRST_FOUNDER },
  run: ({ data }) => commandToRun('LinkPerson', data),
});

/** Files an application for an invited member once they are linked. */
export const applicationProcess = process<PersonEvent | MembershipEvent, ApplyForMembership>()({
  name: 'applications',
  version: 1,
  opens: {
    PersonLinked: ({ data: { person, purpose, invitation, again } }) =>
      purpose === 'member' && invitation !== undefined && !again
        ? { key: person, data: { person, invitation } }
        : undefined,
  },
  discharges: { MembershipApplied: ({ data }) => data.person },
  run: ({ data }) => commandToRun('ApplyForMembership', data),
});

/** Admits the founders as members and stewards once the community is in force. */
export const founderAdmissionProcess = process<CharterEvent | MembershipEvent>()({
  name: 'founders-admission',
  version: 1,
  opens: { CommunityInForce: ({ data }) => data.founders.map((person) => ({ key: person })) },
  discharges: { MemberAdmitted: ({ data }) => data.person },
  run: ({ key }) => commandToRun<AdmitFounder>('AdmitFounder', { person: key }),
});

/** Appoints an invited representative once they are linked. */
export const appointmentProcess = process<PersonEvent | PartyEvent, AppointRepresentative>()({
  name: 'appointments',
  version: 1,
  opens: {
    PersonLinked: ({ data: { person, purpose, invitation, party } }) =>
      purpose === 'representative' && invitation !== undefined && party !== undefined
        ? { key: invitation, data: { party, person, invitation } }
        : undefined,
  },
  discharges: { RepresentativeAppointed: ({ data }) => data.invitation },
  run: ({ data }) => commandToRun('AppointRepresentative', data),
});
