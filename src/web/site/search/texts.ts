// Texts for the search.
import { message } from '#messages';

/** Lists of words, separated by spaces, that help to understand a question. They are never shown. */
const vocabulary = {
  /** Words that say nothing about the subject. */
  fillers:
    'a about all an and any are as at be been by can concerning did do does find for from got has have how i in is ' +
    'it last latest many me much my next now of on or our regarding s show that the their there this to us was we ' +
    'were what when where which who whom whose why with',
  times: 'year month week january february march april may june july august september october november december',
  seasons: { spring: 'spring', summer: 'summer', autumn: 'autumn fall', winter: 'winter' },
  /** Words that ask for a kind of thing. */
  kinds: {
    decisions:
      'decision decisions decide decided proposal proposals protocol protocols rule rules vote votes voted resolution',
    materials: 'material materials stock hold holds holding held holder keeps owns',
    lots: 'lot lots number hold holds holding held holder keeps owns',
    meetings: 'meeting meetings agenda minutes discussed',
    places: 'place places',
    parties: 'party parties buyer buyers carrier facility',
    people: 'person people member members',
    defence: 'incident incidents alarm barrier barriers',
    disputes: 'dispute disputes disputed complaint complaints',
    stories: 'story stories',
  },
  /** Words that lead to a page, besides its name. */
  pages: {
    dashboard: 'totals figures statistics stats numbers charts graphs tonnes tonnage trends turnout funder',
    yard: 'weigh scan intake',
    open: 'vote voting ballot proposals propose',
    decided: 'decisions results passed',
    rules: 'protocols allowed forbidden refused',
    meetings: 'agenda minutes',
    polls: 'ask question survey',
    charter: 'quorum majority settings',
    stock: 'materials lots inventory',
    brought: 'paydays pay statements shares income',
    handovers: 'sale sell offers delivery transfers',
    loans: 'lend lent borrow borrowed return overdue',
    books: 'ledger balance movements',
    overview: 'defence alarm danger',
    incidents: 'theft stolen sabotage',
    blocked: 'refused denied stopped sale sell',
    attempts: 'refused denied blocked sale requests',
    barriers: 'locked holds blocked blockade frozen emergency',
    members: 'people roles stewards',
    parties: 'buyers carriers allies',
    invitations: 'invite',
    gatherings: 'events festival',
    history: 'record happened log',
    disputes: 'complaint appeal judges mediator case file',
    verify: 'verify proof',
  },
  /** Endings to cut off, the longest first, so that a plural finds its singular. */
  endings: 'ies ing ed s',
};

export const search = {
  title: 'Search',
  label: 'Search everything',
  find: 'Find',
  intro:
    'Find a decision, a meeting, a material, a lot, a place, a person or a story. Type a word, a name or a lot number.',
  nothing: message<{ typed: string }>('Nothing was found for “{typed}”. Try another word, or just the start of one.'),
  signIn: 'Sign in to find more.',
  respelled: 'Nothing matches exactly. These have a similar spelling.',
  partial: 'These match only some of your words.',
  cutOff: 'Only the latest matches are listed. Add a word to find older ones.',
  everywhere: 'Back to all results',
  pages: 'Pages',
  groups: {
    decisions: 'Decisions',
    materials: 'Materials',
    lots: 'Lots',
    meetings: 'Meetings',
    places: 'Places',
    parties: 'Parties and facilities',
    people: 'People',
    defence: 'Defence',
    disputes: 'Disputes',
    stories: 'Stories',
  },
  more: {
    decisions: 'More decisions',
    materials: 'More materials',
    lots: 'More lots',
    meetings: 'More meetings',
    places: 'More places',
    parties: 'More parties and facilities',
    people: 'More people',
    defence: 'More incidents and barriers',
    disputes: 'More disputes',
    stories: 'More stories',
  },
  inForce: message<{ day: string }>('Protocol in force since {day}'),
  voteOpen: message<{ when: string }>('Vote open until {when}'),
  votes: message<{ yes: string; no: string }>('{yes} for, {no} against'),
  stock: message<{ amount: string; count: number; formatted: string }>(
    '{amount} in {count, plural, =1 {{formatted} lot} other {{formatted} lots}}',
  ),
  noStock: 'None in stock',
  heldBy: message<{ name: string; day: string }>('Held by {name} since {day}'),
  emptyLot: 'Nothing left',
  formerly: message<{ names: string }>('Formerly {names}'),
  meeting: {
    convened: 'Planned',
    open: 'Under way',
    closed: 'Minutes',
    'called-off': 'Called off',
    'never-opened': 'Never opened',
  },
  party: { external: 'Outside party', carrier: 'Carrier', facility: 'Our facility' },
  standing: { allied: 'Ally', expelled: 'Expelled', retired: 'Entered by mistake' },
  person: {
    applied: 'Has applied to join',
    refused: 'Application refused',
    suspended: 'Suspended',
    left: 'Former member',
    expelled: 'Expelled',
  },
  memberSince: message<{ day: string }>('Member since {day}'),
  represents: message<{ party: string }>('Represents {party}'),
  barrier: {
    raised: message<{ until: string }>('Barrier in force until {until}'),
    lifted: 'Barrier, lifted',
    ended: 'Barrier, expired',
  },
  draft: 'Draft',
  vocabulary,
};
