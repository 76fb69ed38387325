// Texts for lending a lot and getting it back.
import { message, sentence } from '#messages';

export const loans = {
  lend: {
    title: 'Lend',
    amount: 'How much?',
    until: 'When is it due back?',
    untilHint: 'You can leave this empty if the borrower is a member.',
    note: 'The owner stays the same. The borrower accepts it on their Today page. For an outside party without an account, a keeper records it.',
    act: 'Lend it',
  },
  amountHint: message<{ amount: string }>('Up to {amount}.'),
  /** The lot's location while a member has it. It stays in the record, so it cannot name them. */
  location: 'With the borrower',
  terms: message<{ lender: string | undefined; borrower: string; day: string | undefined }>(
    'Lent to {borrower}{hasLender, select, true { by {lender}} other {}}{hasDay, select, true { until {day}} other {}}.',
  ),
  offered: message<{ borrower: string; day: string | undefined }>(
    'Offered to {borrower} as a loan{hasDay, select, true { until {day}} other {}}, and not yet accepted.',
  ),
  accept: {
    title: 'Are you borrowing it?',
    terms: message<{ lender: string | undefined; day: string | undefined }>(
      'It is a loan from {hasLender, select, true {{lender}} other {the community}}{hasDay, select, true {, and is due back on {day}} other {}}.',
    ),
    act: 'Yes, I have it',
  },
  giveBack: {
    title: 'You have borrowed it',
    note: 'When you have brought it back, say so here or tell a keeper.',
    act: 'I have given it back',
  },
  givenBack: 'Its return has yet to be confirmed.',
  undoGivingBack: { title: 'You have given it back', act: 'I still have it' },
  acceptBack: {
    title: 'Is it back?',
    text: message<{ borrower: string }>('{borrower} has given it back. Accepting puts it where it was before.'),
    act: 'Yes, it is back',
  },
  back: {
    title: 'It is on loan',
    otherwise: 'Return only some of it, or choose another place',
    amount: 'How much is back?',
    samePlace: 'Where it was before',
    unaccepted: 'It is back, or never left',
  },
  waitsFor: {
    suspension: message<{ lender: string }>('It can go back once {lender} is no longer suspended.'),
    lender: message<{ lender: string }>('The borrower has to give it back here, and {lender} has to accept it.'),
  },
  putBack: {
    cameBack: message<{ goods: string; borrower: string; day: string }>('{goods} came back from {borrower} on {day}.'),
    calledOff: message<{ goods: string; borrower: string; day: string }>(
      'A loan of {goods} ended on {day}. It was never confirmed by {borrower}.',
    ),
  },
  onLoan: 'On loan',
  overdue: 'Overdue',
  isOverdue: 'It is overdue',
  tasks: {
    giveBack: message<{ goods: string; day: string; isOverdue: boolean }>(
      '{isOverdue, select, true {Overdue: give back {goods}, due on {day}} other {Give back {goods} by {day}}}',
    ),
    getBack: message<{ goods: string; borrower: string; day: string }>(
      'Overdue: {goods}, lent to {borrower} until {day}',
    ),
    confirm: message<{ goods: string; borrower: string }>('{borrower} has given back {goods}'),
    act: 'Open',
  },
  list: {
    heading: sentence<{ count: number }>(
      '{count, plural, =0 {Nothing is on loan.} =1 {<b>One lot</b> is on loan.} other {<b><capital><spelled>{count}</spelled></capital> lots</b> are on loan.}}',
    ),
    how: 'Open a lot to give it back, or to record its return.',
    yours: 'You have borrowed',
    others: 'Lent out',
    more: 'More loans',
  },
};
