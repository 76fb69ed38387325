// Texts for parties: the community's facilities, and the outsiders that it deals with.
import { message, pair } from '#messages';
import type { PartyKind, PartyStanding, Scope } from '#community';
import { partiesEvents } from './event.texts.ts';

export const parties = {
  title: 'Outside parties',
  headline: pair<{ count: number }>(
    '{count, plural, =0 {No outside party} =1 {One outside party} other {<capital><spelled>{count}</spelled></capital> outside parties}}',
    '{count, plural, =0 {deals with us yet.} =1 {deals with us.} other {deal with us.}}',
  ),
  none: 'Outside parties are buyers, carriers and others who take our material. Stewards and keepers add them here.',
  onlySome: 'Only members can see everybody we deal with. Anybody can see a party that a protocol or a barrier names.',
  search: 'Find by name',
  own: 'Our facilities',
  carrier: 'Carrier',
  allied: 'Ally',
  expelled: 'Expelled',
  nobodyActs: 'No representative',
  act: message<{ names: string; count: number }>('Represented by {names}'),

  add: 'Add an outside party',
  addWhy: 'A buyer does not need an account. A keeper can record sales to it.',
  name: 'Name',
  kind: 'What is it?',
  kinds: {
    external: 'A buyer or other outsider',
    carrier: 'A carrier',
    facility: 'One of our own facilities',
  } satisfies Record<PartyKind, string>,
  enter: 'Add the party',
  addFacility: {
    title: 'Add a facility',
    fields: { name: { label: 'What is it called?', hint: 'For example, “Glass kiln”.' } },
    consequence: 'It becomes one of the community’s own facilities.',
    submit: 'Add the facility',
  },

  is: {
    external: 'is an outside party.',
    carrier: 'is a carrier.',
    facility: 'is one of our facilities.',
  } satisfies Record<PartyKind, string>,
  since: message<{ day: string }>('On our books since {day}.'),
  standing: {
    retired: 'It was entered by mistake, and has been retired.',
    allied: 'We have voted to make it an ally.',
    expelled: 'We have voted to expel it. It cannot get any more material, but can hand over what it has.',
  } satisfies Record<Exclude<PartyStanding, 'registered'>, string>,
  secondEntry: message<{ name: string; isExpelled: boolean }>(
    '{isExpelled, select, true {We have expelled {name}.} other {We already have {name}.}} This makes a second entry, to which earlier votes about the first do not apply.',
  ),
  formerly: message<{ names: string }>('Formerly called {names}'),
  retired: 'Entered by mistake',
  affiliates: 'Affiliates',
  together: 'If a protocol limits what it may take, these count towards the same limit.',
  remove: 'Remove',
  removeOf: message<{ name: string }>('Remove {name} as an affiliate'),
  declare: {
    title: 'Add an affiliate',
    fields: { affiliate: { label: 'Which party is it affiliated with?' } },
    consequence: 'What the affiliate takes will count towards this party’s quotas.',
    submit: 'Add the affiliate',
  },
  ally: 'Propose making it an ally',
  expel: 'Propose expelling it',
  mistake: 'Entered by mistake? Retire it',
  rename: {
    title: 'Correct the name',
    fields: { name: { label: 'The correct name' } },
    consequence:
      'Members and the party itself still see the former name. If a protocol names this party, a second steward has to confirm the change.',
    submit: 'Save the name',
  },
  proposed: {
    title: message<{ oldName: string; newName: string }>('Should {oldName} be called {newName}?'),
    why: message<{ steward: string }>(
      '{steward} has proposed this. A protocol names the party, so a second steward has to confirm it.',
    ),
    act: 'Decide',
    confirm: 'Confirm the new name',
    keep: 'Keep the old name',
  },
  join: {
    title: 'Entered twice? Join it to the other entry',
    fields: { into: { label: 'Which entry is the same party, and should stay?' } },
    consequence:
      'Once two stewards agree, this entry gets nothing more and leaves the lists. Its sales, and what it took under a quota, count with the other’s. This cannot be undone.',
    submit: 'Ask another steward to confirm',
  },
  joining: {
    title: message<{ name: string; other: string }>('Is {name} a second entry of {other}?'),
    why: message<{ steward: string }>('{steward} says so, and a second steward has to confirm it.'),
    other: 'See the entry that would stay',
    confirm: 'Yes, join them',
    keep: 'No, keep them apart',
    done: 'It was entered twice, and now counts with this entry:',
    doubles: 'Also entered as',
  },
  retire: {
    title: 'Retire this party',
    fields: {},
    consequence: 'It disappears from the lists that people choose from, and stays on record. This cannot be undone.',
    submit: 'Retire it',
  },
  forMembers: 'Only members can see who represents it and what it holds.',

  whoActs: 'Representatives',
  /** Says what a representative may do, and until which day. */
  mayDo: message<{ scope: Scope | 'both'; day: string }>(
    'May {scope, select, both {ask for, receive and hand over material} requests {ask for material} other {receive and hand over material}}, until {day}',
  ),
  readsOnly: message<{ day: string }>('May not ask for, receive or hand over material. Represents it until {day}'),
  noScope:
    'Tick neither for somebody who is only to read, such as a funder’s auditor. A vote can then make them an auditor.',
  audits: message<{ day: string }>('Our auditor until {day}'),
  onlyAsAuditor: message<{ name: string; party: string }>('{name} of {party} (only as auditor)'),
  outsideAuditor: message<{ name: string | undefined; party: string }>(
    '{hasName, select, true {{name} represents {party}} other {The candidate is from outside}}, and does not become a member. As auditor, they will read everything that auditors read, including names, open ballots, suspensions and storage places. They cannot vote or change anything.',
  ),
  auditEnds: 'An auditor from outside always needs a last day.',
  formerRepresentative: 'No longer represents it',
  letBackIn: 'Let them back in',
  proposeAuditor: 'Propose as auditor',
  recallAuditor: 'Propose a recall',
  nobodyAsks:
    'It has no representative, so it cannot ask for material. A keeper can still record a sale or gift to it.',
  may: message<{ name: string }>('What may they do for {name}?'),
  scopes: { requests: 'Ask for material', transfers: 'Receive and hand over material' } satisfies Record<Scope, string>,
  howLong: 'For how long?',
  terms: [
    message<{ day: string }>('Three months, until {day}'),
    message<{ day: string }>('A year, until {day}'),
    message<{ day: string }>('Three years, until {day}'),
  ],
  invite: 'Make the invitation',
  another: 'Invite a representative',
  endOf: message<{ name: string }>('Remove {name} as a representative'),

  holds: 'What it holds',
  lots: 'See the lots',
  asked: 'What it asked for',
  allAsked: 'All its requests',
  attempts: 'Its siphon attempts',

  /** The page that shows the invitation link for a party's representative. */
  link: {
    title: pair<{ party: string }>('Invite somebody', 'to act for {party}.'),
    subject: message<{ party: string; name: string }>('Act for {party} at {name}'),
    oneUse: message<{ day: string }>('One person can use it, until {day}. They get access straight away.'),
    back: message<{ party: string }>('Back to {party}'),
  },
  ...partiesEvents,
};
