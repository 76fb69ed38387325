// Texts for the sales, gifts and returns that a keeper records.
import { message } from '#messages';

export const sales = {
  privateBuyers: 'Private buyers',
  amount: 'Amount',
  earlier: 'It happened earlier',
  when: 'When did it happen?',
  sale: {
    title: 'Sell or give away',
    to: 'Who gets it?',
    holderOnly: 'While somebody else holds this lot, only they can buy it.',
    other: 'A new buyer…',
    name: 'Name of the business or organisation',
    withAccount: message<{ name: string }>('{name} (has to accept)'),
    note: 'The buyer becomes its owner at once, and the record says that you entered it. A member, or a buyer with an account, gets an offer to accept instead, and sees where each lot is stored.',
    act: 'Record the sale or gift',
  },
  back: {
    title: 'Record a return',
    place: 'Where is it now?',
    whose: 'Who owns it now?',
    ours: 'It is ours',
    theirs: message<{ owner: string }>('We only hold it. It still belongs to {owner}'),
    note: message<{ holder: string }>(
      'The record will say that you entered this, and that {holder} did not confirm it.',
    ),
    act: 'Record the return',
  },
  collected: {
    title: message<{ buyer: string }>('Has {buyer} taken it?'),
    text: 'They have no account that may accept an offer. You can record it for them.',
    askKeeper: message<{ buyer: string }>(
      '{buyer} has no account that may accept an offer. Ask a keeper to record it when they take the lot.',
    ),
    act: 'Record that they took it',
  },
  wentTo: message<{ receiver: string }>('It went to {receiver}.'),
  cameBack: message<{ giver: string }>('It came back from {giver}.'),
  entered: message<{ keeper: string | undefined; absent: string }>(
    'Entered by {hasKeeper, select, true {{keeper}} other {a keeper}}, not confirmed by {absent}.',
  ),
  waits: message<{ receiver: string }>('The handover to {receiver} takes effect once a second person confirms it.'),
  completes: 'The other side has no account, so nobody else will check it.',
};
