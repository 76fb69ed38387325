// Texts for who brought what.
import { message, sentence } from '#messages';
import { broughtEvents } from './event.texts.ts';

export const brought = {
  ...broughtEvents,
  title: 'Who brought what',
  heading: sentence<{ sum: string; when: string }>('We took in <b>{sum}</b> {when}.'),
  nothing: message<{ when: string }>('Nothing was taken in {when}.'),
  ever: 'so far',
  how: 'Each figure opens its loads.',
  member: 'Member',
  sources: 'Other sources',
  noSource: 'No source given',
  total: 'Total',
  loads: 'Loads',
  loadsOf: sentence<{ who: string; sum: string; when: string }>('{who}: <b>{sum}</b> {when}.'),
  noLoads: 'no loads',
  statements: {
    title: 'Statements',
    one: 'Statement',
    heading: message<{ count: number }>(
      '{count, plural, =0 {There is no statement for this period.} =1 {One statement is ready to print.} other {{count} statements are ready to print, one to a page.}}',
    ),
    print: 'Print',
    period: message<{ from: string; to: string }>('Loads brought from {from} to {to}'),
    stillOwned: message<{ name: string }>('Still owned by {name}'),
    notGiven: 'Not given to the community',
    tooMany: 'The loads do not fit on this page. Choose a shorter period to list them.',
    asOf: message<{ day: string }>('As recorded on {day}, with all corrections.'),
  },
  sharing: {
    title: 'Shares',
    open: 'Share out an amount',
    change: 'Change the amount or the method',
    amount: 'Amount to share',
    amountHint: 'If you take off costs, every share falls in proportion.',
    method: 'How is it shared?',
    prices: 'Price per kg',
    pricesHint: 'Each is the average of this period’s sales, unless it says otherwise. You can change them.',
    priceIn: message<{ material: string; currency: string }>('{material}, in {currency}'),
    priceFrom: message<{ day: string }>('Not sold in this period. This is the price of {day}.'),
    noPrice: 'No sale gives a price for this. Enter one, or 0. A price above 0 lowers the other shares.',
    methods: {
      sold: 'By what was sold, oldest loads first',
      value: 'By a price list',
      weight: 'By the kilograms that each member brought',
      equally: 'Equally among those who brought any',
    },
    submit: 'Work out the shares',
    notStored: 'This records no payment, and nothing is stored. Print or download the shares to keep them.',
    heading: sentence<{ total: string; count: number; when: string }>(
      '<b>{total}</b> for what {count, plural, =1 {one member} other {{count} members}} brought {when}.',
    ),
    nobody: 'There are no shares: in this period, no member gave the community anything by weight.',
    how: {
      sold: message<{ total: string; worth: string; part: string | undefined }>(
        'Each material’s income goes to those who brought it, oldest loads first. Loads of the same day share it in proportion.{hasPart, select, true { Members’ loads fetched {worth}, and {total} is shared. So everybody gets {part} of what theirs fetched.} other {}}',
      ),
      value: message<{ total: string; worth: string; part: string | undefined }>(
        '{total} is shared by a price list. At these prices, all loads together are worth {worth}.{hasPart, select, true { So everybody gets {part} of what their loads are worth.} other {}}',
      ),
      weight: message<{ total: string; kilograms: string; rate: string }>(
        '{total} is shared by weight, over {kilograms} in all. That is about {rate} per kg.',
      ),
      equally: message<{ total: string; count: number }>(
        '{total} is shared equally among the members who brought anything by weight: {count} in all.',
      ),
    },
    sold: {
      heading: sentence<{ total: string; when: string }>('<b>{total}</b> for what was sold {when}.'),
      due: sentence<{ total: string; when: string }>('<b>{total}</b> is due to members for what was sold {when}.'),
      nothingDue: message<{ when: string }>('Nothing is due to members for what was sold {when}.'),
      includeInNext: message<{ day: string }>('Include this period in the next: start that one on {day} too.'),
      debt: message<{ name: string; amount: string }>('{name} was paid {amount} too much earlier.'),
      overpaid: 'Paid too much earlier: take it off the next payment.',
      notOver: 'This period is not over, so the shares can still change.',
      mustJoin: message<{ day: string }>(
        'Start the next period on {day}. A gap is never paid, and an overlap is paid twice.',
      ),
      enteredLate: message<{ day: string }>(
        'Some of this period’s sales were entered later, up to {day}. They count in the period in which they were entered.',
      ),
      shareUntil: message<{ day: string }>('Share out up to {day}'),
      earlier: message<{ amount: string }>(
        '{amount} is for loads from before this period. If you shared by another method then, it may have been paid already.',
      ),
      ownEarlier: message<{ amount: string }>('{amount} of it for earlier loads'),
      forNobody: message<{ amount: string }>(
        'Not offered for sharing: {amount} from opening stock, finds, lots that we bought or got from outside, or loads that were not entered with a member’s name by the period’s end.',
      ),
      returned: message<{ amount: string }>('Goods that came back count as never sold. That takes off {amount}.'),
      unpriced: message<{ amount: string }>(
        'No price was recorded for {amount}. It is paid for in the period in which its price is entered.',
      ),
      otherCurrency: message<{ amount: string }>('Sales also fetched {amount}. Each currency is shared separately.'),
      shareIn: message<{ currency: string }>('Share out {currency}'),
      share: message<{ when: string }>('Share for what was sold {when}'),
      columns: { sold: 'Sold', lost: 'Lost or given away', fetched: 'Fetched', waiting: 'Still waits' },
    },
    mayChange: 'A correction is waiting for a second person. It may change what sales fetched, or these shares.',
    rounding: 'Shares are rounded up or down, so that they add up to the amount.',
    counted: 'Counted',
    share: 'Share',
    shareFor: message<{ kilograms: string }>('Share for {kilograms}'),
    leftOut: {
      unweighed: message<{ amount: string }>('Left out, because only kilograms count: {amount}.'),
      keptByMembers: message<{ amount: string }>(
        'Left out, because members still own it or passed it on themselves: {amount}.',
      ),
      withoutMember: message<{ amount: string }>('Left out, because no member is named: {amount}.'),
    },
  },
  mine: { title: 'What you brought', latest: 'Your latest loads', all: 'See all your loads' },
  lot: {
    by: message<{ name: string }>('Brought by {name}'),
    firstBy: message<{ name: string }>('First load brought by {name}'),
    nobody: 'No member is named',
    before: message<{ name: string }>('Before: {name}'),
    changed: message<{ name: string; when: string }>('Changed by {name}, {when}'),
    next: 'Take in the next load',
  },
  form: {
    title: 'Correct who brought it',
    fields: { member: { label: 'Which member brought this load?' } },
    consequence: 'Totals and statements will follow, and the change stays in the load’s history. Only members see it.',
    submit: 'Save',
  },
};
