// Lists the texts of every feature. Write short sentences that a native speaker would say. Names, dates and numbers are
// passed in already formatted.
import { adoption } from '#web/pages/chronicle/adoption/texts.ts';
import { dashboards } from '#web/pages/chronicle/dashboards/texts.ts';
import { displays } from '#web/pages/chronicle/displays/texts.ts';
import { documentaries } from '#web/pages/chronicle/documentaries/texts.ts';
import { live } from '#web/pages/chronicle/live/texts.ts';
import { media } from '#web/pages/chronicle/media/texts.ts';
import { neighbours } from '#web/pages/chronicle/neighbours/texts.ts';
import { stories } from '#web/pages/chronicle/stories/texts.ts';
import { accessKeys } from '#web/pages/community/access-keys/texts.ts';
import { founding } from '#web/pages/community/founding/texts.ts';
import { charter } from '#web/pages/community/charter/texts.ts';
import { standing } from '#web/pages/community/membership/standing.texts.ts';
import { membership } from '#web/pages/community/membership/texts.ts';
import { parties } from '#web/pages/community/parties/texts.ts';
import { joining, signIn } from '#web/pages/community/people/texts.ts';
import { phone } from '#web/pages/community/phones/texts.ts';
import { register } from '#web/pages/community/register/texts.ts';
import { containers } from '#web/pages/custody/containers/texts.ts';
import { corrections } from '#web/pages/custody/corrections/texts.ts';
import { counts } from '#web/pages/custody/counts/texts.ts';
import { factors } from '#web/pages/custody/factors/texts.ts';
import { handovers } from '#web/pages/custody/handovers/texts.ts';
import { heaps } from '#web/pages/custody/heaps/texts.ts';
import { holds } from '#web/pages/custody/holds/texts.ts';
import { intake } from '#web/pages/custody/intake/texts.ts';
import { ledger } from '#web/pages/custody/ledger/texts.ts';
import { rations, reports } from '#web/pages/custody/limits/texts.ts';
import { materials } from '#web/pages/custody/lots/texts.ts';
import { lateEntries } from '#web/pages/custody/movements/texts.ts';
import { brought } from '#web/pages/custody/brought/texts.ts';
import { paydays } from '#web/pages/custody/paydays/texts.ts';
import { names } from '#web/pages/custody/names/texts.ts';
import { runs } from '#web/pages/custody/runs/texts.ts';
import { loans } from '#web/pages/custody/loans/texts.ts';
import { breaches } from '#web/pages/custody/breaches/texts.ts';
import { trade } from '#web/pages/custody/trade/texts.ts';
import { sales } from '#web/pages/custody/recorded-handovers/texts.ts';
import { tickets } from '#web/pages/custody/tickets/texts.ts';
import { callsForHelp } from '#web/pages/defence/calls-for-help/texts.ts';
import { defence } from '#web/pages/defence/defence-log/texts.ts';
import { gatherings } from '#web/pages/defence/gatherings/texts.ts';
import { incidents } from '#web/pages/defence/incidents/texts.ts';
import { network } from '#web/pages/defence/network/texts.ts';
import { response } from '#web/pages/defence/response/texts.ts';
import { siphoning } from '#web/pages/defence/siphoning/texts.ts';
import { attachments } from '#web/pages/governance/deliberation/attachment.texts.ts';
import { disputes } from '#web/pages/governance/disputes/texts.ts';
import { guardians } from '#web/pages/governance/enactment/texts.ts';
import { polling } from '#web/pages/governance/paper-votes/texts.ts';
import { polls } from '#web/pages/governance/polls/texts.ts';
import { clauses, decisions } from '#web/pages/governance/proposals/texts.ts';
import { council } from '#web/pages/governance/proposals/council.texts.ts';
import { roll, turning } from '#web/pages/governance/proposals/tally.texts.ts';
import { sharing } from '#web/pages/governance/proposals/sharing.texts.ts';
import { tableRecord } from '#web/pages/governance/council-table/record.texts.ts';
import { councilTable } from '#web/pages/governance/council-table/texts.ts';
import { room } from '#web/pages/governance/room/texts.ts';
import { minutes } from '#web/pages/governance/sessions/minutes/texts.ts';
import { sessions } from '#web/pages/governance/sessions/texts.ts';
import { reminders } from '#web/pages/governance/voting/texts.ts';
import { caseFiles } from '#web/pages/history/case-files/texts.ts';
import { cases } from '#web/pages/history/cases/texts.ts';
import { proofs } from '#web/pages/history/proofs/texts.ts';
import { record } from '#web/pages/history/record/texts.ts';
import { translatable, type Language } from '#messages';
import { alerts } from '#web/pages/personal/alerts/texts.ts';
import { erasure } from '#web/pages/personal/erasure/texts.ts';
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
import { restores } from '#web/pages/community/restores/texts.ts';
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
    paydays,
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
