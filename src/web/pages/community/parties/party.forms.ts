import { filterByName } from '#web/kit/members.ts';
import {
  DeclareAffiliate,
  JoinParty,
  RegisterParty,
  RenameParty,
  RetireParty,
} from '#community/parties/party.commands.ts';
import type { PartyEvent } from '#community';
import { commandForm } from '#web/command-form/command-form.ts';
import type { Visit } from '#web/visit.ts';
import { assertPartyNameIsFree, listOtherEntries, possibleAffiliates, requireParty } from './parties.ts';

type Registered = Extract<PartyEvent, { type: 'PartyRegistered' }>;

function loadPartySubject(visit: Visit) {
  const party = requireParty(visit);
  return { title: party.name, href: `/parties/${party.party}`, party };
}

const facilityForm = commandForm(RegisterParty, {
  path: 'parties/new-facility',
  subject: ({ words }) => ({ title: words.parties.own, href: '/facilities' }),
  hidden: () => ({ kind: 'facility' }),
  text: (words) => words.parties.addFacility,
  sample: () => ({ name: '-' }),
  check: ({ name }, _, visit) => assertPartyNameIsFree(visit, name),
  next: (_, done) => `/facilities/${done.dataOf<Registered>('PartyRegistered').party}`,
});

const nameForm = commandForm(RenameParty, {
  path: 'parties/:party/name',
  subject: loadPartySubject,
  text: (words) => words.parties.rename,
  saved: ({ party }) => ({ name: party.name }),
  sample: () => ({ name: '' }),
  async check({ name }, { party: { party, proposedName } }, visit) {
    // The steward who proposed this name has been asked about it.
    if (name !== proposedName?.name) await assertPartyNameIsFree(visit, name, party);
  },
});

const retirementForm = commandForm(RetireParty, {
  path: 'parties/:party/retirement',
  subject: loadPartySubject,
  text: (words) => words.parties.retire,
});

const joiningForm = commandForm(JoinParty, {
  path: 'parties/:party/joining',
  subject: loadPartySubject,
  text: (words) => words.parties.join,
  pickers: { into: (visit, search, { party }) => filterByName(listOtherEntries(visit, party), search) },
  sample: ({ party }, visit) => ({
    // With the entry that is already proposed, the dry run would confirm that.
    into: listOtherEntries(visit, party).find(({ id }) => id !== party.proposedJoin?.into)?.id ?? party.party,
  }),
});

const affiliateForm = commandForm(DeclareAffiliate, {
  path: 'parties/:party/affiliates',
  subject: loadPartySubject,
  text: (words) => words.parties.declare,
  pickers: { affiliate: (visit, _, { party }) => possibleAffiliates(visit, party) },
  sample: ({ party }, visit) => ({ affiliate: possibleAffiliates(visit, party)[0]?.id ?? party.party }),
});

export const partyForms = [facilityForm, nameForm, retirementForm, joiningForm, affiliateForm];
