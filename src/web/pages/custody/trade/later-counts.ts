// Finds the stock counts that may no longer fit the books once a sale is cancelled.
import { materialCustodyView } from '#custody';
import type { CountRow } from '#custody/counts/counts.queries.ts';
import { stockCountsView } from '#custody/counts/counts.view.ts';
import { isCancelled, isSold } from './lines.tsx';
import { isRecordedForBuyer, mayCorrectSale, type SaleProps } from './sale.ts';

/** How many of the newest counts are searched. */
const MAX_COUNTS = 200;

/** For each line, the last count of its material at its former place, if the line was off the books at that time. */
export async function findLaterCounts(seen: SaleProps): Promise<CountRow[]> {
  const { visit, sales, custody, lines, cancellation } = seen;
  const isConcerned = visit.actsAs('steward') || mayCorrectSale(seen);
  if (!isConcerned || !(cancellation ?? isRecordedForBuyer(seen))) return [];
  const counts = await visit.read(stockCountsView);
  const newest = counts.count.list({ order: 'newest', limit: MAX_COUNTS }).rows;
  const found = new Set<CountRow>();
  for (const { key, lot, material } of lines.filter((line) => isSold(line) || isCancelled(line))) {
    const { arrivedAt, settledAt } = custody.transfer.require(key);
    const later = newest.filter(({ occurredAt }) => occurredAt >= (arrivedAt ?? settledAt ?? ''));
    if (later.length === 0) continue;
    const then = await visit.atPosition(sales.line.require(key).offeredAt).read(materialCustodyView);
    const { place, location } = then.lot.get(lot) ?? {};
    const last = later
      .filter((one) => (place ? one.place === place : one.location === location))
      .find((one) => [...counts.line.scan({ count: one.key })].some((counted) => counted.material === material));
    if (last && (!cancellation || last.occurredAt <= cancellation.at)) found.add(last);
  }
  return [...found];
}
