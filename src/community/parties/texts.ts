// Texts for parties: the community's facilities, and the outsiders that it deals with.
import { message, pair } from '#messages';
import type { PartyKind, PartyStanding, Scope } from '../index.ts';
import { partiesEvents } from './event.texts.ts';

export const parties = {
  title: 'Outside parties and facilities',
  back: 'All outside parties and facilities',
  headline: pair<{ count: number }>(
    '{count, plural, =0 {Nobody from outside} =1 {One outside party} other {<capital><spelled>{count}</spelled></capital> outside parties}}',
    '{count, plural, =0 {deals with us yet.} =1 {deals with us.} other {deal with us.}}',
  ),
  none: 'Buyers, carriers and our own facilities can hold material, too. A steward enters them here. Keepers can add buyers.',
  search: 'Find by name',
  outside: 'From outside',
  own: 'Our facilities',
  carrier: 'Carries material',
  expelled: 'Expelled by vote',
  nobodyActs: 'Nobody acts for it',
  act: message<{ names: string; count: number }>('{names} {count, plural, =1 {acts} other {act}} for it'),

  add: 'Add one',
  addWhy: 'A buyer needs no account: a keeper can record a sale to it.',
  name: 'Its name',
  kind: 'What is it?',
  kinds: {
    external: 'A buyer or other outsider',
    carrier: 'A carrier',
    facility: 'One of our own facilities',
  } as Readonly<Record<PartyKind, string>>,
  enter: 'Add it',
  addFacility: {
    title: 'Add a facility',
    fields: { name: { label: 'What is it called?', hint: 'For example: Glass kiln' } },
    consequence: 'It becomes one of the community’s own facilities.',
    submit: 'Add the facility',
  },

  is: { external: 'is from outside.', carrier: 'carries material.', facility: 'is one of our facilities.' } as Readonly<
    Record<PartyKind, string>
  >,
  since: message<{ day: string }>('On our books since {day}.'),
  standing: {
    retired: 'It was entered by mistake, and has been retired.',
    allied: 'We have voted to make it an ally.',
    expelled: 'We have voted to expel it: it gets nothing more, and may only hand over what it has.',
  } as Readonly<Record<Exclude<PartyStanding, 'registered'>, string>>,
  formerly: message<{ names: string }>('Formerly called {names}'),
  retired: 'Entered by mistake',
  affiliates: 'Affiliates',
  together: 'Where a rule limits what it may take, these count towards the same limit.',
  noAffiliates: 'None. If another company belongs with it, the two can be made to share its quotas.',
  remove: 'Remove',
  removeOf: message<{ name: string }>('Remove {name} as an affiliate'),
  declare: {
    title: 'Add an affiliate',
    fields: { affiliate: { label: 'Who belongs with it?' } },
    consequence:
      'What the affiliate takes will count towards this party’s quotas. Everybody can see that they are affiliated.',
    submit: 'Add the affiliate',
  },
  changes: 'Change something',
  ally: 'Propose making it an ally',
  expel: 'Propose expelling it',
  mistake: 'Entered by mistake? Retire it',
  askToCorrect: 'Is its name wrong, or was it entered by mistake? A steward can correct that.',
  rename: {
    title: 'Correct its name',
    fields: { name: { label: 'Its correct name' } },
    consequence:
      'The former name stays visible on its page. If a protocol names this party, a second steward has to confirm the change.',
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
  retire: {
    title: 'Retire this party',
    fields: {},
    consequence: 'It disappears from the lists that people choose from, and stays on record. This cannot be undone.',
    submit: 'Retire it',
  },
  forMembers: 'Only members see who acts for it, and what it holds.',

  whoActs: 'Who acts for it',
  /** Says what a representative may do, and until which day. */
  mayDo: message<{ scope: Scope | 'both'; day: string }>(
    'May {scope, select, both {ask for material, take it over and hand it over} requests {ask for material} other {take over and hand over material}}, until {day}',
  ),
  nobodyAsks: 'Nobody does, so it cannot ask for material. A keeper can still record a sale or gift to it.',
  nobodyRuns: 'Nobody in particular. Our keepers work there.',
  may: message<{ name: string }>('Invite somebody. What may they do for {name}?'),
  scopes: { requests: 'Ask for material', transfers: 'Take over and hand over material' } as Readonly<
    Record<Scope, string>
  >,
  howLong: 'For how long?',
  terms: [
    message<{ day: string }>('Three months, until {day}'),
    message<{ day: string }>('A year, until {day}'),
    message<{ day: string }>('Three years, until {day}'),
  ],
  invite: 'Make the invitation',
  another: 'Invite somebody else',
  invited: 'Open invitations',
  showAgain: 'Show the link again',
  invitedBy: message<{ name: string }>('Made by {name}'),
  end: 'End this',
  endOf: message<{ name: string }>('{name} should no longer represent it'),

  holds: 'What it holds',
  holdsNothing: 'Nothing.',
  lots: 'See each lot',
  asked: 'What it asked for',
  askedNothing: 'Nothing yet.',
  askedRefused: 'Everything it asked for was refused by a rule.',
  allAsked: 'See everything, with what was refused',

  /** The page that shows the invitation link for a party's representative. */
  link: {
    title: pair<{ party: string }>('Invite somebody', 'to act for {party}.'),
    subject: message<{ party: string; name: string }>('Act for {party} at {name}'),
    oneUse: message<{ day: string }>('It lets one person in, once, until {day}. They can act at once.'),
    back: message<{ party: string }>('Back to {party}'),
  },
  ...partiesEvents,
};
