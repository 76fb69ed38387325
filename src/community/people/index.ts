import type { Registered } from '#runtime';
import { actsView } from './acts.view.ts';
import { contactEvents } from './contact.ts';
import { disclosureEvents } from './disclosure.ts';
import { disclosuresView } from './disclosure.view.ts';
import { invitationEvents } from './invitation.ts';
import {
  applicationProcess,
  appointmentProcess,
  founderAdmissionProcess,
  personLinkingProcess,
} from './joining.process.ts';
import { personEvents } from '../directory/person.ts';
import { signInEvents } from './sign-in.ts';

export * from './acts.view.ts';
export * from './contact.ts';
export * from './disclosure.ts';
export * from './disclosure.view.ts';
export * from './invitation.ts';
export * from './inviting.ts';
export * from './joining.process.ts';
export * from './letter-code.ts';
export * from './linking.ts';
export * from './naming.ts';
export * from './relinking-code.ts';
export * from './relinking.queries.ts';
export * from './relinking.schemas.ts';
export * from './relinking.ts';
export * from './sign-in.ts';

export const peopleRegistry: Registered = {
  events: [invitationEvents, personEvents, contactEvents, signInEvents, disclosureEvents],
  views: [actsView, disclosuresView],
  processes: [personLinkingProcess, applicationProcess, founderAdmissionProcess, appointmentProcess],
};
