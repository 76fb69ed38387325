// Texts for settling debts.
import { message } from '#messages';

export const debts = {
  title: 'Settlements of debts',
  one: 'Settlement of a debt',
  settle: message<{ amount: string }>('Settle {amount}'),
  takenOff: message<{ amount: string }>('after {amount} paid too much earlier'),
  /** On a statement, in the totals and in the spreadsheet. */
  figures: {
    paidBack: 'Paid back',
    letGo: 'Debt let go',
    setAgainst: 'Debt set against other pay',
    takenForDebt: 'Taken off for a debt in another entry or currency',
  },
  ways: {
    'paid-back': message<{ name: string; amount: string }>('{name} paid back {amount}.'),
    'let-go': message<{ name: string; amount: string }>('{name} need not pay back {amount}.'),
    'set-against': message<{ name: string; amount: string; other: string; taken: string }>(
      '{amount} that {name} owes is set against {taken} that {other} gets.',
    ),
  },
  states: {
    waiting: 'Not confirmed yet',
    confirmed: 'Confirmed',
    withdrawn: 'Withdrawn',
    settled: 'Settled',
    fallen: 'No longer counts',
  },
  countsLess: message<{ amount: string }>(
    'Only {amount} of it counts, because the debt or the other pay is less than was entered.',
  ),
  waitsFor: message<{ names: string }>('{names} can confirm it.'),
  holdsUp: 'The payday can be recorded once each settlement is confirmed or withdrawn.',
  enteredBy: message<{ name: string; day: string }>('Entered by {name} on {day}.'),
  confirmedBy: message<{ name: string }>('Confirmed by {name}.'),
  withdrawnBy: message<{ name: string }>('Withdrawn by {name}.'),
  countsNext: 'It counts on the next payday, and can be withdrawn until then.',
  fell: 'Its payday was struck out. If it still holds, enter it again.',
  fallWithPayday: 'Its settlements of debts will no longer count. Enter again those that still hold.',
  confirm: 'Confirm',
  decline: 'Decline',
  withdraw: 'Withdraw',
  task: message<{ name: string }>('Confirm how the debt of {name} is settled'),
  check: 'Check it',
  form: {
    title: 'Settle a debt',
    heading: message<{ name: string; amount: string }>('{name} was paid {amount} too much.'),
    covered: message<{ amount: string }>('Unless it is settled, the next payday takes {amount} of it off the new pay.'),
    none: 'There is no debt left to settle.',
    way: 'How is it settled?',
    ways: {
      'paid-back': 'The member has paid it back',
      'let-go': 'The community lets it go',
      'set-against': 'Set it against another entry or currency',
    },
    amount: message<{ currency: string }>('Amount of the debt, in {currency}'),
    against: 'Which pay bears it?',
    againstHint: 'Choose another entry of the same person, or their pay in another currency.',
    gets: message<{ name: string; amount: string }>('{name}, who gets {amount}'),
    getsShare: message<{ name: string; currency: string }>('{name}, who gets a share in {currency}'),
    taken: 'Amount to take off that pay',
    takenHint: 'Only needed if that pay is in another currency.',
    reason: 'Reason',
    reasonHint: 'All members can read it.',
    needsSecond: 'Another keeper or steward must confirm it. It then counts on the next payday.',
    submit: 'Settle the debt',
  },
};
