// Deutsch. Die Anrede ist „Sie“, wie in den Briefen.
import type { Words } from '../en/index.ts';
import { clauses, decisions, roll, turning } from './decisions.ts';
import { custody } from './custody/index.ts';
import { defence } from './defence.ts';
import { form } from './form.ts';
import { example, faults, frame, people, readable, refused, time, units } from './general.ts';
import { charter } from './charter.ts';
import { founding } from './founding.ts';
import { polling } from './polling.ts';
import { guardians } from './guardians.ts';
import { materials } from './materials.ts';
import { membership } from './membership.ts';
import { parties } from './parties.ts';
import { joining, signIn } from './people.ts';
import { refusals } from './refusals/index.ts';
import { sessions } from './sessions.ts';
import { spreadsheets } from './spreadsheets.ts';
import { standing } from './standing.ts';
import { register } from './register.ts';
import { record } from './record.ts';
import { disputes } from './disputes.ts';
import { cases } from './cases.ts';
import { caseFiles } from './case-files.ts';
import { lateEntries } from './late-entries.ts';
import { proofs } from './proofs.ts';
import { incidents } from './incidents.ts';
import { callsForHelp } from './calls-for-help.ts';
import { gatherings } from './gatherings.ts';
import { siphoning } from './siphoning.ts';
import { network } from './network.ts';
import { alerts } from './alerts.ts';
import { response } from './response.ts';
import { holds } from './holds.ts';
import { media } from './media.ts';
import { stories } from './stories.ts';
import { live } from './live.ts';
import { documentaries } from './documentaries.ts';
import { adoption } from './adoption.ts';
import { neighbours } from './neighbours.ts';
import { erasure } from './erasure.ts';
import { today } from './today.ts';

export const german: Words = {
  frame,
  time,
  units,
  people,
  refused,
  faults,
  refusals,
  signIn,
  roll,
  turning,
  clauses,
  example,
  today,
  decisions,
  sessions,
  materials,
  custody,
  defence,
  joining,
  parties,
  standing,
  readable,
  register,
  form,
  membership,
  guardians,
  founding,
  charter,
  polling,
  spreadsheets,
  erasure,
  neighbours,
  adoption,
  documentaries,
  live,
  stories,
  media,
  holds,
  response,
  alerts,
  network,
  siphoning,
  gatherings,
  callsForHelp,
  incidents,
  proofs,
  lateEntries,
  caseFiles,
  cases,
  disputes,
  record,
};
