// Texts for lending a lot and getting it back.
import { message, sentence } from '#messages';

export const loans = {
  lend: {
    title: 'Lend',
    amount: 'How much?',
    until: 'When is it due back?',
    untilHint: 'You can leave this empty if the borrower is a member.',
    note: 'The owner stays the same. The borrower accepts it on their Today page. For an outside party without an account, a keeper records it.',
    earlier: 'It was lent earlier',
    when: 'When was it lent?',
    act: 'Lend it',
  },
  extend: {
    title: 'Change the day',
    limitStays: message<{ day: string }>('This does not move the protocol’s time limit, which is {day}.'),
    act: 'Save the new day',
    changed: message<{ name: string | undefined; day: string }>(
      'The day was changed on {day}{hasName, select, true { by {name}} other {}}.',
    ),
  },
  amountHint: message<{ amount: string }>('Up to {amount}.'),
  /** The lot's location while a member has it. It stays in the record, so it cannot name them. */
  location: 'With the borrower',
  terms: message<{ lender: string | undefined; borrower: string; day: string | undefined }>(
    'Lent to {borrower}{hasLender, select, true { by {lender}} other {}}{hasDay, select, true { until {day}} other {}}.',
  ),
  stillOwed: 'The borrower has left the community, and still owes it.',
  offered: message<{ borrower: string; day: string | undefined }>(
    'Offered to {borrower} as a loan{hasDay, select, true { until {day}} other {}}, and not yet accepted.',
  ),
  accept: {
    title: 'Are you borrowing it?',
    terms: message<{ lender: string | undefined; day: string | undefined }>(
      'It is a loan from {hasLender, select, true {{lender}} other {the community}}{hasDay, select, true {, and is due back on {day}} other {}}.',
    ),
    since: message<{ day: string }>('The record will say that you have had it since {day}.'),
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
    text: message<{ borrower: string; day: string }>(
      '{borrower} gave it back on {day}. Accepting records that day, and puts it where it was before.',
    ),
    act: 'Yes, it is back',
    later: 'It came back on a later day',
  },
  back: {
    title: 'It is on loan',
    otherwise: 'It came back earlier, in part, or to another place',
    earlier: 'It came back earlier',
    when: 'When did it come back?',
    amount: 'How much is back?',
    samePlace: 'Where it was before',
    unaccepted: 'It is back, or never left',
  },
  waitsFor: {
    suspension: message<{ lender: string }>('It can go back once {lender} is no longer suspended.'),
    lender: message<{ lender: string }>('The borrower has to give it back here, and {lender} has to accept it.'),
    keeper: message<{ lender: string }>(
      '{lender} has left, so a keeper takes it back for them. Its owner stays the same.',
    ),
  },
  /** What a handover meant for a loan. */
  handover: {
    lent: message<{ day: string | undefined }>(
      'This is a loan.{hasDay, select, true { At the time, it was due back on {day}.} other {}}',
    ),
    passedOn: message<{ day: string | undefined }>('It stays on loan{hasDay, select, true { until {day}} other {}}.'),
    returned: 'This is the return of a loan.',
    inTime: message<{ day: string }>('The loan was due on {day}, and came back in time.'),
    late: message<{ day: string }>('The loan was due on {day}, and came back late.'),
  },
  steps: { lent: 'Loan', 'passed-on': 'Loan passed on', returned: 'Loan returned' },
  /** The titles of disputes. */
  disputed: {
    lent: message<{ goods: string; borrower: string }>('Loan of {goods} to {borrower}'),
    returned: message<{ goods: string; borrower: string }>('Return of {goods} lent to {borrower}'),
  },
  putBack: {
    cameBack: message<{ goods: string; borrower: string; day: string }>('{goods} came back from {borrower} on {day}.'),
    calledOff: message<{ goods: string; borrower: string; day: string }>(
      'A loan of {goods} ended on {day}. It was never confirmed by {borrower}.',
    ),
  },
  onLoan: 'On loan',
  notAccepted: 'Not yet accepted',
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
    theirs: 'Borrowed',
    others: 'Lent out',
    leaving: 'Leaving does not end a loan. What is borrowed must still go back.',
    erasure: 'Settle these loans first. After the erasure, they are shown without the name.',
    more: 'More loans',
  },
};
