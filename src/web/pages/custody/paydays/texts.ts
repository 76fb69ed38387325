// Texts for paydays and their statements.
import { message, sentence } from '#messages';
import { debts } from './debts/texts.ts';
import { paydayEvents } from './event.texts.ts';
import { working } from './statement.texts.ts';

const methods = {
  sold: 'When their loads are sold',
  value: 'By a price list',
  weight: 'By the kilograms that each member brought',
  equally: 'Equally among those who brought any',
};

export const paydays = {
  ...paydayEvents,
  title: 'Paydays',
  none: 'No payday has been recorded yet.',
  last: message<{ day: string }>('Members have been paid up to {day}.'),
  one: message<{ day: string }>('Payday of {day}'),
  paidUntil: message<{ day: string }>('Paid up to {day}, before the first payday'),
  paid: sentence<{ total: string; count: number }>(
    '{count, plural, =0 {Nobody gets any pay.} =1 {<b>{total}</b> for one member.} other {<b>{total}</b> for {count} members.}}',
  ),
  recordedBy: message<{ day: string; name: string }>('Recorded by {name} on {day}.'),
  struckOut: 'Struck out',
  struckOutBy: message<{ day: string; name: string }>('{name} struck out this payday on {day}. It no longer counts.'),
  incomplete: 'The other statements are still being written. Reload this page in a moment.',
  methods,
  debts,
  gets: 'Gets',
  owes: message<{ amount: string }>('owes {amount}'),
  totals: {
    sales: 'New sales',
    corrections: 'Corrections of earlier sales',
    costs: 'Kept for costs',
    forCommunity: 'Stays with the community',
    shared: 'Amount shared',
    carried: 'Owed from before',
    owed: 'Advanced, and still owed by members',
    paid: 'Members get',
  },
  unpriced: message<{ amount: string }>('Sold without a price so far: {amount}.'),
  unpaid: message<{ amount: string }>('Sold, but left for a later payday: {amount}.'),
  postponed: message<{ count: number; isRecorded: boolean }>(
    '{isRecorded, select, true {{count, plural, =1 {One sale was} other {{count} sales were}} left for a later payday, because a correction still waited} other {{count, plural, =1 {One sale is} other {{count} sales are}} left for a later payday, because a correction waits}} for a second person:',
  ),
  next: {
    title: 'Next payday',
    nothing: 'There is nothing new to pay.',
    since: message<{ day: string }>('For all that has been entered since {day}.'),
    sinceStart: 'For all that has been entered so far.',
    notRecorded: 'This payday is not recorded yet.',
    changed: 'The amounts have been worked out again. Check them, and then record the payday.',
    unconfirmed: {
      notice: 'Waiting to be confirmed, and may still change the pay:',
      counts: message<{ count: number }>('{count, plural, =1 {a stock count} other {{count} stock counts}}'),
      runs: message<{ count: number }>('{count, plural, =1 {a run} other {{count} runs}}'),
      sales: message<{ count: number }>('{count, plural, =1 {a sale’s correction} other {{count} sales’ corrections}}'),
      corrections: message<{ count: number }>('{count, plural, =1 {a correction} other {{count} corrections}}'),
    },
    costs: message<{ currency: string }>('Costs to keep back, in {currency}'),
    costsHint: 'Optional. All new sales bear them in proportion.',
    method: 'How are the new loads paid?',
    amount: 'Amount to share',
    amountHint:
      'It pays the new loads, whose sales then stay with the community. What older loads have fetched is paid on top.',
    price: message<{ material: string; currency: string }>('{material}, in {currency} per kg'),
    preview: 'Work out the amounts',
    submit: 'Record the payday',
  },
  opening: {
    title: 'Have members been paid before?',
    never: 'No, this is the first payday',
    fields: {
      paidUntil: { label: 'If so, up to which day?' },
      method: { label: 'How were they paid?', options: methods },
    },
    consequence: 'The first payday leaves out what has been paid up to that day.',
    submit: 'Save and go on',
  },
  strikeOut: {
    title: 'Strike out this payday',
    fields: {},
    consequence: 'All that it covered is due again on the next payday. Do this only if nobody has been paid by it.',
    submit: 'Strike it out',
  },
  statement: {
    title: 'Statements',
    one: 'Statement',
    heading: message<{ count: number }>(
      '{count, plural, =0 {There is no statement.} =1 {One statement is ready to print.} other {{count} statements are ready to print, one to a page.}}',
    ),
    fetched: 'Your loads fetched',
    costs: 'Your part of the costs',
    share: {
      value: message<{ total: string }>('Your share of {total}, in proportion to your loads’ worth at these prices'),
      weight: message<{ total: string }>('Your share of {total}, by weight'),
      equally: message<{ total: string }>('Your equal share of {total}'),
    },
    /** Only statements of the first edition have these. */
    causes: {
      cancelled: 'An earlier sale was cancelled',
      returned: 'The buyer returned goods',
      'sale-corrected': 'An earlier sale was corrected',
      'load-changed': 'A load of yours was corrected, or entered late',
      'other-entry': 'Another entry changed your part of an earlier payday',
    },
    carried: 'Paid too much earlier',
    paid: 'You get',
    owes: 'To be taken off your next pay',
    owesIn: message<{ currency: string }>('To be taken off your next pay in {currency}'),
    nothing: 'There is no pay this time.',
    ...working,
    /** For statements of the first edition. */
    columns: {
      brought: 'You brought',
      late: 'Of that, entered late',
      corrected: 'Earlier loads corrected',
      price: 'Price per kg',
      used: 'Sorted or used',
      sold: 'Sold',
      fetched: 'Fetched',
      lost: 'Lost or given away',
      unpriced: 'Sold, no price yet',
      waiting: 'Still waits',
    },
  },
  mine: 'Your paydays',
  allMine: 'See all your statements',
  noneMine: 'You have no statement yet.',
  outstanding: {
    yours: 'Your pay, as it stands',
    theirs: message<{ name: string }>('{name}’s pay, as it stands'),
    leaving:
      'This stays open when the membership ends. Later paydays still count it, and the statements stay on My page.',
    erasure: 'Settle this first. After the erasure, paydays show it without the name.',
    noPaydays: 'No payday has been recorded, so the books do not show what has been paid already. Ask a keeper.',
    lagging: 'Pay cannot be worked out just now. Reload this page in a moment.',
    due: 'Due on the next payday, before its costs',
    fetched: 'Fetched so far',
    owed: 'Owed to the community',
    sharing: 'Waits for a share of the next payday’s amount',
    soldUnpaid: 'Sold, but cannot be paid yet',
    unsold: 'Waits to be sold',
    statement: 'See how this is worked out',
  },
  sheet: { fetched: 'Fetched', costs: 'Costs', share: 'Share', corrections: 'Corrections' },
};
