// Texts for counting stock.
import { strong, type Sentence } from '#web/kit/phrase.tsx';

export const counts = {
  acts: { PlaceCounted: 'Counted stock', CountedLotReviewed: 'Checked a stock count' },
  title: 'Stock counts',
  heading: ['Count ', strong('what is really there.')] as Sentence,
  all: 'All counts',
  none: 'Nothing has been counted yet.',
  older: 'Older counts',
  by: (who: string, when: string) => `Counted by ${who} on ${when}`,
  start: {
    title: 'Count a place',
    noPlace: 'Add a place first',
    place: 'Which place?',
    when: 'When did you count?',
    whenHint: 'Leave this empty if you are about to count.',
    act: 'Open the count sheet',
  },
  sheet: {
    heading: (place: string): Sentence => [strong(`${place}:`), ' how much is there?'],
    how: (when: string) =>
      `Enter what was there on ${when}, or 0 if a lot was gone. Lots you leave blank stay as they are.`,
    heap: 'Heap of several loads',
    empty: 'You look after no lots at this place.',
    act: 'Record the count',
    next: (sheet: number) => `Record and go on to sheet ${sheet}`,
    number: (sheet: number, sheets: number) => `Sheet ${sheet} of ${sheets}.`,
    soFar: (counted: number, all: number) => `Recorded so far: ${counted} of ${all} lots.`,
    unlisted: 'Take in something that is not listed',
  },
  late: {
    loads: (n: number, when: string, amount: string) =>
      `This heap was counted on ${when} as ${amount}. ${n === 1 ? 'The load is' : `${n} loads are`} dated before that.`,
    question: (n: number): string => `${n === 1 ? 'Was the load' : 'Were they'} in the heap when it was counted?`,
    yes: 'Yes, keep the counted amount',
    no: 'No, add to the counted amount',
  },
  refusedFor: (lot: string) => `${lot} is the reason.`,
  result: (place: string, differing: number): Sentence =>
    differing === 0
      ? [`${place}: `, strong('the count matches the books.')]
      : [`${place}: `, strong(differing === 1 ? '1 lot differs' : `${differing} lots differ`), ' from the books.'],
  partlyMatches: (place: string, counted: number): Sentence => [
    `${place}: `,
    strong(counted === 1 ? 'the one lot that was counted matches' : `the ${counted} lots that were counted match`),
    ' the books.',
  ],
  coverage: (counted: number, left: number): string =>
    left === 0
      ? 'Every lot at this place was counted.'
      : `${counted} of ${counted + left} lots counted. ${left === 1 ? '1 was' : `${left} were`} not counted.`,
  counted: 'Counted',
  book: 'In the books',
  missing: 'Missing',
  extra: 'Extra',
  lost: 'Booked as lost.',
  found: 'Booked as found.',
  revised: {
    nothing: 'Entries made since explain this difference. Nothing stays booked as lost or found.',
    lost: (amount: string) => `Entries made since have changed the loss to ${amount}.`,
    found: (amount: string) => `Entries made since have changed the find to ${amount}.`,
  },
  confirming: {
    nothing: 'The books have changed since this count. If you confirm it now, nothing is booked as lost or found.',
    lost: (amount: string) =>
      `The books have changed since this count. If you confirm it now, ${amount} will be booked as lost.`,
    found: (amount: string) =>
      `The books have changed since this count. If you confirm it now, ${amount} will be booked as found.`,
  },
  outcomes: {
    agrees: 'No difference',
    waiting: 'Waiting for a second person to confirm.',
    dismissed: 'Dismissed. The books stay as they were.',
    superseded: 'Not booked: there is a more recent count of this lot.',
    gone: 'Not booked: the material has since been merged, handed over or used. Count it where it is now.',
    locked: 'Not booked: the lot was on offer or held in trust. Count it again once that is settled.',
    forbidden: 'Not booked: the holder may not add this material to the books. Tell a keeper.',
  },
  check: 'This is a large difference. Look at the lot yourself before it is booked.',
  confirm: 'Confirm the count',
  dismiss: 'Dismiss',
  reviewed: (who: string) => `Checked by ${who}.`,
  waits: (who: string, place: string, n: number) =>
    `${who} counted ${place} and found ${n === 1 ? 'a large difference' : `${n} large differences`}.`,
  review: 'Check the count',
  inDoubt: (amount: string) => `A count of ${amount} is waiting to be confirmed.`,
};
