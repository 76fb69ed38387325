// Explains why a late entry was refused, by saying what the lot held on that day.
import type { Shortfall } from '#custody';
import type { Quantity } from '#kernel';
import type { Visit } from './visit.ts';

/** The kit's forms import this file, so it cannot use the kit's `formatExactQuantity`. */
const formatAmount = ({ words, say }: Visit, { amount, unit }: Quantity): string =>
  words.units[unit]({ amount: say.decimal(amount, amount.length), isPlural: amount !== '1' });

/** Dates are written with their year, since a wrong year is a likely cause. */
export function describeShortfall(visit: Visit, details: object): string {
  const { occurredAt, quantity, arrivedAt, isOffered, later } = details as Shortfall;
  const { notYetThere, offeredLater, held, heldLater, checkDate } = visit.words.lateEntries;
  const day = visit.say.full(occurredAt);
  if (arrivedAt !== undefined)
    return (isOffered ? offeredLater : notYetThere)({ day, arrived: visit.say.full(arrivedAt) });
  return [
    held({ day, amount: formatAmount(visit, quantity) }),
    later && heldLater({ day: visit.say.full(later.at), amount: formatAmount(visit, later.quantity) }),
    checkDate,
  ]
    .filter(Boolean)
    .join(' ');
}
