// The English texts: short sentences that a native speaker would say. Names, dates and numbers are passed in already
// formatted.
import { clauses, decisions, roll, turning } from '#governance/proposals/texts.ts';
import { custody } from './custody/index.ts';
import { defence } from '#defence/defence-log/texts.ts';
import { form } from './form.ts';
import { example, faults, frame, people, readable, refused, time, units } from './general.ts';
import { charter } from '#community/charter/texts.ts';
import { founding } from '#community/charter/founding.texts.ts';
import { polling } from '#governance/polling/texts.ts';
import { guardians } from '#governance/enactment/texts.ts';
import { materials } from '#custody/lots/texts.ts';
import { membership } from '#community/membership/texts.ts';
import { parties } from '#community/parties/texts.ts';
import { joining, signIn } from '#community/people/texts.ts';
import { refusals } from './refusals.ts';
import { sessions } from '#governance/sessions/texts.ts';
import { spreadsheets } from '../../spreadsheets/texts.ts';
import { standing } from '#community/membership/standing.texts.ts';
import { register } from '#community/register/texts.ts';
import { record } from '#history/record/texts.ts';
import { disputes } from '#governance/disputes/texts.ts';
import { cases } from '#history/cases/texts.ts';
import { caseFiles } from '#history/case-files/texts.ts';
import { lateEntries } from '#custody/movements/texts.ts';
import { proofs } from '#history/proofs/texts.ts';
import { incidents } from '#defence/incidents/texts.ts';
import { callsForHelp } from '#defence/calls-for-help/texts.ts';
import { gatherings } from '#defence/gatherings/texts.ts';
import { siphoning } from '#defence/siphoning/texts.ts';
import { network } from '#defence/network/texts.ts';
import { alerts } from '#personal/alerts/texts.ts';
import { response } from '#defence/response/texts.ts';
import { holds } from '#custody/holds/texts.ts';
import { media } from '#chronicle/media/texts.ts';
import { stories } from '#chronicle/stories/texts.ts';
import { live } from '#chronicle/live/texts.ts';
import { documentaries } from '#chronicle/documentaries/texts.ts';
import { adoption } from '#chronicle/adoption/texts.ts';
import { neighbours } from '#chronicle/neighbours/texts.ts';
import { erasure } from '#personal/erasure/texts.ts';
import { today } from '../../today/texts.ts';

export const english = {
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

export type Words = typeof english;
