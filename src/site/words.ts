// Lists the texts of every feature. Write short sentences that a native speaker would say. Names, dates and numbers are
// passed in already formatted.
import { adoption } from '#chronicle/adoption/texts.ts';
import { dashboards } from '#chronicle/dashboards/texts.ts';
import { displays } from '#chronicle/displays/texts.ts';
import { documentaries } from '#chronicle/documentaries/texts.ts';
import { live } from '#chronicle/live/texts.ts';
import { media } from '#chronicle/media/texts.ts';
import { neighbours } from '#chronicle/neighbours/texts.ts';
import { stories } from '#chronicle/stories/texts.ts';
import { accessKeys } from '#community/access-keys/texts.ts';
import { founding } from '#community/founding/texts.ts';
import { charter } from '#community/charter/texts.ts';
import { standing } from '#community/membership/standing.texts.ts';
import { membership } from '#community/membership/texts.ts';
import { parties } from '#community/parties/texts.ts';
import { joining, signIn } from '#community/people/texts.ts';
import { phone } from '#community/phones/texts.ts';
import { register } from '#community/register/texts.ts';
import { containers } from '#custody/containers/texts.ts';
import { corrections } from '#custody/corrections/texts.ts';
import { counts } from '#custody/counts/texts.ts';
import { factors } from '#custody/factors/texts.ts';
import { handovers } from '#custody/handovers/texts.ts';
import { heaps } from '#custody/heaps/texts.ts';
import { holds } from '#custody/holds/texts.ts';
import { intake } from '#custody/intake/texts.ts';
import { ledger } from '#custody/ledger/texts.ts';
import { rations, reports } from '#custody/limits/texts.ts';
import { materials } from '#custody/lots/texts.ts';
import { lateEntries } from '#custody/movements/texts.ts';
import { brought } from '#custody/brought/texts.ts';
import { names } from '#custody/names/texts.ts';
import { runs } from '#custody/runs/texts.ts';
import { loans } from '#custody/loans/texts.ts';
import { breaches } from '#custody/breaches/texts.ts';
import { trade } from '#custody/trade/texts.ts';
import { sales } from '#custody/recorded-handovers/texts.ts';
import { tickets } from '#custody/tickets/texts.ts';
import { callsForHelp } from '#defence/calls-for-help/texts.ts';
import { defence } from '#defence/defence-log/texts.ts';
import { gatherings } from '#defence/gatherings/texts.ts';
import { incidents } from '#defence/incidents/texts.ts';
import { network } from '#defence/network/texts.ts';
import { response } from '#defence/response/texts.ts';
import { siphoning } from '#defence/siphoning/texts.ts';
import { attachments } from '#governance/deliberation/attachment.texts.ts';
import { disputes } from '#governance/disputes/texts.ts';
import { guardians } from '#governance/enactment/texts.ts';
import { polling } from '#governance/paper-votes/texts.ts';
import { polls } from '#governance/polls/texts.ts';
import { clauses, decisions } from '#governance/proposals/texts.ts';
import { council } from '#governance/proposals/council.texts.ts';
import { roll, turning } from '#governance/proposals/tally.texts.ts';
import { sharing } from '#governance/proposals/sharing.texts.ts';
import { tableRecord } from '#governance/council-table/record.texts.ts';
import { councilTable } from '#governance/council-table/texts.ts';
import { room } from '#governance/room/texts.ts';
import { minutes } from '#governance/sessions/minutes/texts.ts';
import { sessions } from '#governance/sessions/texts.ts';
import { reminders } from '#governance/voting/texts.ts';
import { caseFiles } from '#history/case-files/texts.ts';
import { cases } from '#history/cases/texts.ts';
import { proofs } from '#history/proofs/texts.ts';
import { record } from '#history/record/texts.ts';
import { translatable, type Language } from '#messages';
import { alerts } from '#personal/alerts/texts.ts';
import { erasure } from '#personal/erasure/texts.ts';
import { search } from './search/texts.ts';
import { spreadsheets } from './spreadsheets/texts.ts';
import { today } from './today/texts.ts';
import { form } from '#web/words/form.ts';
import {
  catchingUp,
  example,
  faults,
  frame,
  people,
  readable,
  refused,
  shortTonnes,
  time,
  units,
} from '#web/words/general.ts';
import { refusalsIn, type Refusals } from '#web/words/refusals.ts';
import { restores } from '#community/restores/texts.ts';
import { clockDoubt } from './clock/texts.ts';

const textsIn = translatable('', {
  frame,
  time,
  units,
  shortTonnes,
  people,
  refused,
  catchingUp,
  faults,
  signIn,
  roll,
  turning,
  clauses,
  example,
  today,
  search,
  decisions,
  council,
  reminders,
  sharing,
  attachments,
  polls,
  sessions,
  room,
  councilTable,
  tableRecord,
  minutes,
  materials,
  custody: {
    intake,
    corrections,
    handovers,
    sales,
    trade,
    breaches,
    loans,
    tickets,
    heaps,
    counts,
    containers,
    runs,
    ledger,
    names,
    brought,
    factors,
    rations,
    reports,
  },
  defence,
  joining,
  phone,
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
  dashboards,
  displays,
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
  accessKeys,
  restores,
  clockDoubt,
});

export type Words = ReturnType<typeof textsIn> & { readonly refusals: Refusals };

const wordsByLanguage = new Map<Language, Words>();

export function wordsIn(language: Language): Words {
  const words = wordsByLanguage.get(language) ?? { ...textsIn(language), refusals: refusalsIn(language) };
  wordsByLanguage.set(language, words);
  return words;
}
