// How a sale stands now, after returns, corrections and cancellation. Every page, list and download asks here.
import type { Quantity } from '#kernel';
import type { Money } from './money.ts';
import type { SaleLine } from './sales.queries.ts';
import { sumValuesKept } from './totals.ts';

export const SALE_STANDINGS = ['sold', 'offered', 'returned', 'cancelled', 'ended'] as const;
export type SaleStanding = (typeof SALE_STANDINGS)[number];

/** Undefined if nothing came back. */
export const returnedOf = ({ returned, unit }: SaleLine): Quantity | undefined =>
  returned === '0' ? undefined : { amount: returned, unit };

function standingOfLine({ state, kept, returned }: SaleLine): SaleStanding {
  if (state === 'accepted') return kept === '0' && returned !== '0' ? 'returned' : 'sold';
  return state === 'offered' || state === 'cancelled' ? state : 'ended';
}

/** A sale is `sold` as long as the buyer keeps any of it. `total` is what that fetched. */
export function howSaleStands(lines: readonly SaleLine[]): { standing: SaleStanding; total: Money[] } {
  const ofLines = lines.map(standingOfLine);
  return { standing: SALE_STANDINGS.find((one) => ofLines.includes(one)) ?? 'ended', total: sumValuesKept(lines) };
}
