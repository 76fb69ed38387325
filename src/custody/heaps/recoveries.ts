// Decides which theft each recovery makes good.
import { compare, isNegative, isPositive, negated, subtract, type Quantity } from '#kernel';

interface Match<B> {
  readonly theft: B;
  readonly recovery: B;
  readonly quantity: Quantity;
}

/**
 * What comes back counts for the latest theft first. After a correction, more may have come back than was missing then,
 * and the rest counts for the next theft.
 * @param bookings a lot's thefts and recoveries as corrected, oldest first
 */
export function matchRecoveries<B extends { readonly change: Quantity }>(bookings: readonly B[]): Match<B>[] {
  const matches: Match<B>[] = [];
  const thefts: { readonly booking: B; rest: Quantity }[] = [];
  const recoveries: typeof thefts = [];
  for (const booking of bookings) {
    if (isNegative(booking.change)) thefts.unshift({ booking, rest: negated(booking.change) });
    else recoveries.push({ booking, rest: booking.change });
    for (const recovery of recoveries.filter(({ rest }) => isPositive(rest)))
      for (const theft of thefts) {
        const quantity = compare(recovery.rest, theft.rest) < 0 ? recovery.rest : theft.rest;
        if (!isPositive(quantity)) continue;
        matches.push({ theft: theft.booking, recovery: recovery.booking, quantity });
        theft.rest = subtract(theft.rest, quantity);
        recovery.rest = subtract(recovery.rest, quantity);
      }
  }
  return matches;
}
