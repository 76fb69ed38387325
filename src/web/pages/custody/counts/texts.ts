// Texts for counting stock.
import { message, sentence } from '#messages';
import { countsEvents } from './event.texts.ts';

export const counts = {
  ...countsEvents,
  title: 'Stock counts',
  heading: sentence('Count <b>what is really there.</b>'),
  all: 'All counts',
  none: 'Nothing has been counted yet.',
  older: 'Older counts',
  by: message<{ who: string; when: string }>('Counted by {who} on {when}'),
  start: {
    title: 'Count a place',
    noPlace: 'Add a place first',
    place: 'Which place?',
    when: 'When did you count?',
    whenHint: 'Leave this empty if you are about to count.',
    act: 'Open the count sheet',
  },
  sheet: {
    heading: sentence<{ place: string }>('<b>{place}:</b> how much is there?'),
    how: message<{ when: string }>(
      'Enter what was there on {when}, or 0 if a lot was gone. Lots you leave blank stay as they are.',
    ),
    heap: 'Heap of several loads',
    things: 'From several loads',
    empty: 'You do not look after any lots at this place.',
    act: 'Record the count',
    next: message<{ sheet: number }>('Record and go on to sheet {sheet}'),
    number: message<{ sheet: number; sheets: number }>('Sheet {sheet} of {sheets}.'),
    soFar: message<{ counted: number; total: number }>('Recorded so far: {counted} of {total} lots.'),
    unlisted: 'Take in something that is not listed',
  },
  late: {
    loads: message<{ count: number; when: string; amount: string }>(
      'This lot was counted on {when} as {amount}. {count, plural, =1 {The load is} other {{count} loads are}} dated before that.',
    ),
    question: message<{ count: number }>(
      'Had {count, plural, =1 {the load} other {they}} gone into this lot before it was counted?',
    ),
    yes: 'Yes, keep the counted amount',
    no: 'No, add to the counted amount',
  },
  opening: {
    loads: message<{ count: number; when: string; amount: string }>(
      'This lot was entered as stock that was already here on {when}, with {amount}. {count, plural, =1 {The load is} other {{count} loads are}} dated before that.',
    ),
    question: message<{ count: number }>('{count, plural, =1 {Was the load} other {Were they}} part of that stock?'),
    yes: 'Yes, keep the lot’s amount',
    no: 'No, add to the lot',
  },
  refusedFor: message<{ lot: string }>('This concerns {lot}.'),
  result: sentence<{ place: string; differing: number }>(
    '{differing, plural, =0 {{place}: <b>the count matches the books.</b>} other {{place}: <b>{differing, plural, =1 {1 lot differs} other {{differing} lots differ}}</b> from the books.}}',
  ),
  partlyMatches: sentence<{ place: string; counted: number }>(
    '{place}: <b>{counted, plural, =1 {the one lot that was counted matches} other {the {counted} lots that were counted match}}</b> the books.',
  ),
  coverage: message<{ counted: number; uncounted: number; total: number }>(
    '{uncounted, plural, =0 {Every lot at this place was counted.} =1 {{counted} of {total} lots counted. 1 was not counted.} other {{counted} of {total} lots counted. {uncounted} were not counted.}}',
  ),
  counted: 'Counted',
  book: 'In the books',
  missing: 'Missing',
  extra: 'Extra',
  lost: 'Booked as lost.',
  found: 'Booked as found.',
  revised: {
    nothing: 'Entries made since explain this difference. Nothing stays booked as lost or found.',
    lost: message<{ amount: string }>('After later entries, the loss is {amount}.'),
    found: message<{ amount: string }>('After later entries, the find is {amount}.'),
  },
  confirming: {
    nothing: 'The books have changed since this count. If you confirm it now, nothing is booked as lost or found.',
    lost: message<{ amount: string }>(
      'The books have changed since this count. If you confirm it now, {amount} will be booked as lost.',
    ),
    found: message<{ amount: string }>(
      'The books have changed since this count. If you confirm it now, {amount} will be booked as found.',
    ),
  },
  outcomes: {
    agrees: 'No difference',
    waiting: 'Waiting for a second person to confirm.',
    dismissed: 'Dismissed. The books stay as they were.',
    superseded: 'Not booked: another count of this lot has taken its place.',
    gone: 'Not booked: the material has since been merged or handed over. Count it where it is now.',
    locked: 'Not booked: the lot was on offer or held in trust. Count it again once that is settled.',
    forbidden: 'Not booked: the holder may not add this material to the books. Tell a keeper.',
  },
  because: {
    large: message<{ who: string }>('This is a large difference.'),
    replaces: message<{ who: string }>('This would replace an earlier count for the same time.'),
    grown: message<{ who: string }>(
      'A late entry by {who} has made this difference much larger. If that entry is wrong, correct it on the lot’s page first.',
    ),
    'does-not-fit': message<{ who: string }>('This count did not fit the books, so it is not booked yet.'),
  },
  check: 'Look at the lot and its entries yourself before you confirm.',
  wouldReplace: message<{ who: string; amount: string }>(
    'This would replace {who}’s count of {amount} for the same time.',
  ),
  fitsNow: 'You can now confirm this count yourself.',
  isOpen: 'Not all of it is booked yet.',
  correct: 'Correct a mistyped amount',
  confirm: 'Confirm the count',
  dismiss: 'Dismiss',
  reviewed: message<{ who: string }>('Checked by {who}.'),
  waits: message<{ who: string; place: string; count: number }>(
    '{who} counted {place}, and {count, plural, =1 {a difference is} other {{count} differences are}} not booked yet.',
  ),
  review: 'Check the count',
  shortfalls: {
    title: 'Missing in stock counts',
    about: 'Counted at this place between the alarm and a week after closing. The cause may be something else.',
  },
  inDoubt: message<{ amount: string }>('A count of {amount} is waiting to be confirmed.'),
};
