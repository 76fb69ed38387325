// Texts for the sums on a statement, and for what has changed since the last one.
import { message } from '#messages';

export const working = {
  goods: {
    title: 'Your materials',
    waited: 'Waited last time',
    unpricedBefore: 'Sold, but not paid last time',
    brought: 'You brought',
    corrected: 'Earlier loads corrected',
    made: 'From sorting or processing',
    paidAtOnce: 'Paid at once',
    used: 'Sorted or used',
    sold: 'Sold',
    soldEarlier: 'Added to earlier sales',
    back: 'Went back to waiting',
    takenOut: 'No longer part of earlier sales',
    lost: 'Lost or given away',
    unpriced: 'Sold, not paid yet',
    waiting: 'Waits now',
    reversed: {
      made: 'Less from earlier sorting or processing',
      paidAtOnce: 'No longer counted as paid at once',
      used: 'No longer counted as sorted or used',
      lost: 'Found, or no longer counted as lost',
    },
    notes: {
      late: message<{ amount: string }>('of that, {amount} entered late'),
      fetched: message<{ amount: string }>('for {amount}'),
      price: message<{ price: string }>('price list: {price} per kg'),
      unpriced: 'no price yet, or a correction waits',
    },
  },
  correction: {
    title: 'Corrections of earlier pay',
    hint: 'Only the sales in which your part changed are counted here.',
    ofSales: message<{ material: string }>('Correction for {material}'),
    ofShare: message<{ day: string }>('Correction of your share of {day}'),
    after: 'Counts now:',
    before: 'Counted before:',
    costs: 'Costs on the difference',
    costsBack: 'Costs given back',
    amount: 'Correction',
  },
  changes: {
    title: 'Entered or changed since the last payday',
    madeInto: message<{ material: string; products: string }>('{material}, made into {products}'),
    moreDays: message<{ count: number }>('{count, plural, =1 {one later day} other {{count} later days}}'),
    /** `days` lists the days of the loads, sales, losses or runs, and `count` says how many days those are. */
    kinds: {
      'late-load': message<{ days: string; count: number }>(
        '{count, plural, =1 {A load of {days} was} other {Loads of {days} were}} entered late.',
      ),
      'load-corrected': message<{ days: string; count: number }>(
        '{count, plural, =1 {A load of {days} was} other {Loads of {days} were}} corrected.',
      ),
      'load-moved': message<{ days: string; count: number }>(
        '{count, plural, =1 {The name on a load of {days} was} other {The names on loads of {days} were}} corrected.',
      ),
      'load-priced': message<{ days: string; count: number }>(
        'A price was entered or removed for {count, plural, =1 {a member’s own lot} other {members’ own lots}} of {days}.',
      ),
      'sale-accepted': message<{ days: string; count: number }>(
        '{count, plural, =1 {A sale of {days} has} other {Sales of {days} have}} now been accepted.',
      ),
      'late-sale': message<{ days: string; count: number }>(
        '{count, plural, =1 {A sale of {days} was} other {Sales of {days} were}} entered late.',
      ),
      'new-price': message<{ days: string; count: number }>(
        'A price was entered or changed for {count, plural, =1 {a sale} other {sales}} of {days}.',
      ),
      return: message<{ days: string; count: number }>(
        'Goods came back from {count, plural, =1 {a sale} other {sales}} of {days}.',
      ),
      'sale-corrected': message<{ days: string; count: number }>(
        '{count, plural, =1 {A sale of {days} was} other {Sales of {days} were}} corrected.',
      ),
      'sale-cancelled': message<{ days: string; count: number }>(
        '{count, plural, =1 {A sale of {days} was} other {Sales of {days} were}} cancelled.',
      ),
      'late-loss': message<{ days: string; count: number }>(
        '{count, plural, =1 {A loss of {days} was} other {Losses of {days} were}} entered late.',
      ),
      'late-find': message<{ days: string; count: number }>(
        '{count, plural, =1 {A find of {days} was} other {Finds of {days} were}} entered late.',
      ),
      'stock-corrected': message<{ days: string; count: number }>(
        '{count, plural, =1 {A loss or find of {days} was} other {Losses or finds of {days} were}} corrected.',
      ),
      'late-run': message<{ days: string; count: number }>('Sorting or processing of {days} was entered late.'),
      'run-corrected': message<{ days: string; count: number }>('Sorting or processing of {days} was corrected.'),
      'run-takes-later-loads': message<{ days: string; count: number }>(
        'Sorting or processing of {days} now counts loads that were entered after it. Before Biolithic was updated, it did not.',
      ),
    },
  },
};
