// Texts for the map of places and its gates.
import { message, sentence, type Link } from '#messages';
import { networkEvents } from './event.texts.ts';

export const network = {
  title: 'The network',
  onTheMap: 'See the map',
  moved: message<{ count: number; formatted: string }>(
    '{formatted} {count, plural, =1 {load has} other {loads have}} moved between our places.',
  ),
  noLoads: 'No load has moved between our places yet.',
  barriers: message<{ count: number }>(
    '<capital><spelled>{count}</spelled></capital> {count, plural, =0 {barrier is} =1 {barrier is} other {barriers are}} in force.',
  ),
  /** The page of all that is locked now. */
  locked: {
    title: 'Gates and barriers',
    none: 'Nothing is locked now.',
    noBarrier: 'No barrier is in force.',
    inForce: sentence<{ what: string; count: number }>(
      '<b><capital>{what}</capital></b> {count, plural, =1 {is} other {are}} in force.',
    ),
    holds: message<{ count: number }>('{count, plural, =1 {one hold} other {{count} holds}}'),
    barriers: message<{ count: number }>('{count, plural, =1 {one barrier} other {{count} barriers}}'),
    decisions: message<{ count: number }>(
      '{count, plural, =1 {one emergency decision} other {{count} emergency decisions}}',
    ),
    about: 'Barriers, holds and emergency decisions lock material for a limited time.',
    protocols: sentence<{ link: Link }>('For lasting limits, see the <link>rules in force</link>.'),
    now: 'Locked now',
    see: 'See what is locked now',
    awaiting: 'Awaiting ratification',
    hold: 'On hold',
    barrier: 'Barrier',
    lotsAt: message<{ place: string }>('The lots at {place}'),
    scope: message<{ isInForce: boolean; goods?: string | undefined; parties?: string | undefined }>(
      'It {isInForce, select, true {applies} other {applied}} to {hasGoods, select, true {{goods}} other {all materials}} going to {hasParties, select, true {{parties}} other {any outsider}}.',
    ),
    expired: message<{ when: string }>('Expired on {when}.'),
    earlierBarriers: 'Earlier barriers',
    earlierDecisions: 'Earlier emergency decisions',
    aboutCheck: 'Scan a label to see whether a load may leave.',
    aboutMap: 'A map of our places and gates, and of what the barriers protect.',
  },
  noPlaces: {
    title: 'There are no places on the map yet.',
    how: 'Add the yards, sheds and gates where you keep material. The map then draws a thread for each load that moves between them.',
  },
  map: {
    label: 'Map of our places. The list below has the same information.',
    skip: 'Skip the map',
    threads: message<{ count: number; formatted: string }>(
      '{count, plural, =1 {Each thread is one load that went this way.} other {Each thread stands for up to {formatted} loads that went this way.}}',
    ),
    noThreads: 'A thread grows here whenever a lot is moved or handed over from one place to another.',
    roads: 'The red branches are the ways out through a gate. They do not stand for loads.',
    rings:
      'A green ring shows where a barrier protects everything, and a broken ring where it protects some of the lots.',
    busiest: message<{ drawn: string; total: string }>(
      'The map shows {drawn} of the {total} places: gates first, then the busiest. The list has them all.',
    ),
    choose: message<{ place: string }>('Choose {place}'),
    leaveOut: message<{ place: string }>('Leave out {place}'),
  },
  protect: {
    title: 'Protect with a barrier',
    how: 'Choose places on the map or in the list. A barrier can then stop the materials stored there from going to outsiders.',
    nothing: message<{ places: string }>('Nothing is stored at {places}. Choose another place.'),
    stored: message<{ places: string; materials: string }>('Stored at {places}: {materials}.'),
    everywhere: 'A barrier covers these materials everywhere, not only at the places you chose.',
    byMeeting:
      'The quickest vote is at an emergency meeting. Propose the barrier first, so that it can go on the agenda.',
    callMeeting: 'Call an emergency meeting',
    clear: 'Clear my choice',
  },
  list: {
    title: 'Places',
    gate: 'gate',
    covered: { all: 'protected', some: 'partly protected' },
    stores: message<{ materials: string }>('Stores {materials}.'),
    empty: 'Nothing is stored here.',
    routes: message<{ places: string }>('Loads to and from {places}.'),
    more: message<{ count: string }>('{count} more'),
    choose: 'Choose',
    leaveOut: 'Leave out',
    toBarrier: 'Protect the chosen places',
  },
  gates: {
    title: 'Gates',
    none: 'No place is marked as a gate yet. A gate is where material comes in and goes out.',
    place: 'New gate',
    mark: 'Mark as a gate',
    unmark: 'Remove the gate mark',
    who: 'Keepers and stewards can mark a place as a gate.',
  },
  check: {
    title: 'Check a load at the gate',
    question: 'May this leave?',
    about: 'Scan the label of a lot or container, or type what it says. Checking records nothing.',
    answers: { yes: 'Yes', no: 'No', wait: 'Wait', 'not-yet': 'Not yet' },
    onLoan: message<{ borrower: string }>(
      '{borrower}, a member, has it on loan. This answer is about outsiders taking it.',
    ),
    grounds: {
      free: 'Nobody has handed it over to an outsider. It may leave once a keeper has recorded the handover.',
      offered: message<{ party: string }>('It is on offer to {party}. It may leave once the handover is completed.'),
      handedOver: message<{ party: string }>('It has been handed over to {party}. Nobody else may take it.'),
      notTheirs: message<{ party: string }>(
        'It is for {party}. If somebody else is collecting it for them, have that handover recorded first.',
      ),
      notForSale: 'It may be carried or stored, but not sold. Ask a keeper to record the offer, then check again.',
      depends: 'Not every outsider may take it. Say who is taking it, and check again.',
    },
    emptyContainer: 'According to the books, this container is empty. Look inside before it goes.',
    taker: 'Who is taking it?',
    anybody: 'An outsider not listed here',
    again: 'Check again',
    scan: 'Scan a label',
    scanNext: 'Scan the next label',
    foreign: 'This QR code is not the label of a lot or container. Try another, or type what the label says.',
    label: 'Lot number or container name',
    submit: 'Check',
  },
  ...networkEvents,
};
