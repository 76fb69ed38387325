// Explains why a late entry was refused, by saying what is missing from the books.
import type { Shortfall } from '#custody';
import type { Quantity } from '#kernel';
import type { Visit } from './visit.ts';

/** The kit's forms import this file, so it cannot use the kit's `formatExactQuantity`. */
const formatAmount = ({ words, say }: Visit, { amount, unit }: Quantity): string =>
  words.units[unit]({ amount: say.decimal(amount, amount.length), isPlural: amount !== '1' });

/** Dates are written with their year, since a wrong year is a likely cause. */
export function describeShortfall(visit: Visit, details: object): string {
  const { occurredAt, quantity, missing, arrivedAt, wasHandedOver, isOffered, later } = details as Shortfall;
  const words = visit.words.lateEntries;
  const day = visit.say.full(occurredAt);
  const arrived = arrivedAt && visit.say.full(arrivedAt);
  if (arrived && isOffered) return words.offeredLater({ day, arrived });
  if (arrived && wasHandedOver) return words.notYetThere({ day, arrived });
  const shortOn = visit.say.full(later?.at ?? occurredAt);
  return [
    words.missing({ day: shortOn, amount: formatAmount(visit, missing) }),
    arrived ? words.beginsLater({ arrived }) : words.held({ day, amount: formatAmount(visit, quantity) }),
    later && words.heldLater({ day: shortOn, amount: formatAmount(visit, later.quantity) }),
    words.enterMissing,
  ]
    .filter(Boolean)
    .join(' ');
}
