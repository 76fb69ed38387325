// Queries for stock counts and the lots to count. A count is visible to members and to the person who counted.
import { isNegative, maySee, negated, type Instant, type Viewer } from '#kernel';
import { toPageOptions, type Page, type Read, type ReaderOf, type RequestedPage } from '#runtime';
import type { CustodyTables, LotRow } from '../material-custody/material-custody.queries.ts';
import type { LastCount } from '../lot-state/standing-counts.ts';
import type { stockCountsView } from './counts.view.ts';

type Tables = (typeof stockCountsView)['tables'];
export type CountRow = Read<Tables['count']['columns']>;
export type CountLine = Read<Tables['line']['columns']>;
export type Count = CountRow & { readonly lots: readonly CountLine[] };

export function listVisibleCounts({ count }: ReaderOf<Tables>, viewer: Viewer, page: RequestedPage): Page<CountRow> {
  const own = maySee(viewer, ['community']) ? {} : { where: { countedBy: viewer.person ?? '' } };
  return count.list({ ...own, ...toPageOptions(page), order: 'newest' });
}

export function countById({ count, line }: ReaderOf<Tables>, viewer: Viewer, id: string): Count | undefined {
  const row = count.get(id);
  return row && maySee(viewer, ['community', { person: row.countedBy }])
    ? { ...row, lots: [...line.scan({ count: id })] }
    : undefined;
}

/**
 * A large place is counted on several sheets, and each sheet is recorded as a separate count with the same time.
 * Returns the count with the lines from its other sheets added.
 */
export function withOtherSheets({ count, line }: ReaderOf<Tables>, own: Count): Count {
  const others = [...count.scan({ occurredAt: own.occurredAt })]
    .filter(({ place, countedBy }) => place === own.place && countedBy === own.countedBy)
    .flatMap(({ key }) => [...line.scan({ count: key })]);
  return { ...own, lots: [...new Map([...others, ...own.lots].map((one) => [one.lot, one])).values()] };
}

/**
 * What counts at a place found missing in a period, unless it was dismissed, counted again or explained by later
 * entries. Does no access control.
 */
export function* listCountedShortfalls(tables: ReaderOf<Tables>, place: string | null, from: Instant, until: Instant) {
  for (const count of tables.count.scan()) {
    if (count.place !== place || count.occurredAt < from || count.occurredAt > until) continue;
    for (const { outcome, material, unit, booked, difference } of tables.line.scan({ count: count.key })) {
      const isVoid = outcome === 'dismissed' || outcome === 'superseded';
      const change = { amount: outcome === 'booked' || outcome === 'agrees' ? booked : difference, unit };
      if (!isVoid && isNegative(change)) yield { count, outcome, missing: { ...negated(change), material } };
    }
  }
}

/** The lot's latest count that either matched the books or was booked. */
export function lastCountOf({ count, line }: ReaderOf<Tables>, lot: string): LastCount | undefined {
  // Counts are typed in any order, so the latest need not be the newest row.
  return (['agrees', 'booked'] as const)
    .flatMap((outcome) => [...line.scan({ lot, outcome })])
    .flatMap(({ count: id, counted: amount, unit }) => {
      const at = count.get(id)?.occurredAt;
      return at === undefined ? [] : { count: id, at, counted: { amount, unit } };
    })
    .toSorted((a, b) => a.at.localeCompare(b.at))
    .at(-1);
}

/** Yields the lots at a place: first those with its id, then those that only have its name as their location. */
export function* lotsAt(
  { lot }: Pick<CustodyTables, 'lot'>,
  place: { readonly key: string; readonly name: string },
): Generator<LotRow, void> {
  yield* lot.scan({ place: place.key });
  let after: string | undefined;
  do {
    const page = lot.find({ text: place.name, where: { location: place.name }, ...toPageOptions({ after }) });
    yield* page.rows.filter((row) => row.place === null);
    after = page.next;
  } while (after !== undefined);
}
