// Finds the stock counts that may have found a sale's material, if that never really left.
import { materialCustodyView } from '#custody';
import type { CountRow } from '../../counts/counts.queries.ts';
import { stockCountsView } from '../../counts/counts.view.ts';
import type { SaleLine } from '../sales.queries.ts';
import { isCancelled, isSold } from './lines.tsx';
import type { SaleProps } from './sale.ts';

/** How many of the newest counts are searched. */
const MAX_COUNTS = 200;

/** The last count of the line's material at its former place, if the line was off the books at that time. */
async function findLaterCount(seen: SaleProps, { key, lot, material }: SaleLine): Promise<CountRow | undefined> {
  const { visit, sales, custody, cancellation } = seen;
  const { count, line } = await visit.read(stockCountsView);
  const { arrivedAt, settledAt } = custody.transfer.require(key);
  const later = count
    .list({ order: 'newest', limit: MAX_COUNTS })
    .rows.filter(({ occurredAt }) => occurredAt >= (arrivedAt ?? settledAt ?? ''));
  if (later.length === 0) return undefined;
  const then = await visit.atPosition(sales.line.require(key).offeredAt).read(materialCustodyView);
  const { place, location } = then.lot.get(lot) ?? {};
  const last = later
    .filter((one) => (place ? one.place === place : one.location === location))
    .find((one) => [...line.scan({ count: one.key })].some((counted) => counted.material === material));
  return cancellation && last && last.occurredAt > cancellation.at ? undefined : last;
}

export async function findLaterCounts(seen: SaleProps): Promise<CountRow[]> {
  if (!seen.visit.actsAs('keeper', 'steward')) return [];
  const lines = seen.lines.filter((line) => isSold(line) || isCancelled(line));
  const found = await Promise.all(lines.map((line) => findLaterCount(seen, line)));
  return [...new Map(found.flatMap((count) => (count ? [[count.key, count]] : []))).values()];
}
