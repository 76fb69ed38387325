// Queries for holds and the lots that they cover.
import { isHoldActive, REPEAT_NEEDS_VOTE } from '#community';
import { after, type Instant } from '#kernel';
import { toPageOptions, type ReaderOf } from '#runtime';
import type { CustodyTables, LotRow } from '../material-custody/material-custody.queries.ts';
import type { holdsView } from './holds.view.ts';
import { isAtHoldSite } from './on-hold.ts';

export type HoldTables = ReaderOf<typeof holdsView.tables>;
export type HoldRow = NonNullable<ReturnType<HoldTables['hold']['get']>>;

/**
 * A lot without a registered place is matched to a hold by its location name. This caps how many lots that search
 * returns.
 */
const MAX_LOTS_BY_LOCATION = 500;

/**
 * The holds that are active, or were ordered so recently that a new hold on the same place would need a vote. There is
 * at most one per place.
 */
export const recentHolds = ({ hold }: HoldTables, now: Instant): readonly HoldRow[] =>
  hold.laterThan('orderedAt', after(now, { days: -REPEAT_NEEDS_VOTE.days }));

export const activeHolds = ({ hold }: HoldTables, now: Instant): HoldRow[] =>
  hold.laterThan('until', now).filter((row) => isHoldActive(row, now));

/** The ids of the lots that were moved to safety under a hold. */
function listMovedUnder(tables: HoldTables, hold: string, cursor?: string): string[] {
  const { rows, next } = tables.moved.find({ text: hold, ...toPageOptions({ after: cursor }) });
  const lots = rows.filter(({ holds }) => holds.includes(hold)).map(({ key }) => key);
  return next === undefined ? lots : [...lots, ...listMovedUnder(tables, hold, next)];
}

/** Whether the lot is at the hold's site, or was moved to safety from there. The hold may have ended. */
export const isCoveredByHold = (tables: HoldTables, lot: LotRow, hold: HoldRow): boolean =>
  isAtHoldSite(lot, hold) || (tables.moved.get(lot.key)?.holds.includes(hold.key) ?? false);

/** The lot's active hold that ends last, or undefined if it has none. */
export function findActiveHoldOnLot(tables: HoldTables, lot: LotRow, now: Instant): HoldRow | undefined {
  return activeHolds(tables, now)
    .filter((row) => isCoveredByHold(tables, lot, row))
    .toSorted((a, b) => b.until.localeCompare(a.until))[0];
}

/** The lots that an active hold covers: those still at its site, and those moved to safety. */
export function lotsOnHold(tables: HoldTables, { lot }: CustodyTables, hold: HoldRow) {
  const lists = [
    ...(hold.place === null ? [] : [{ place: hold.place }]),
    ...(hold.facility === null ? [] : [{ custodian: hold.facility }]),
  ];
  const named = lot.find({
    text: hold.location,
    where: { place: null, location: hold.location },
    limit: MAX_LOTS_BY_LOCATION,
  }).rows;
  const found = [...lists.flatMap((where) => [...lot.scan(where)]), ...named].filter((row) => isAtHoldSite(row, hold));
  const moved = listMovedUnder(tables, hold.key)
    .flatMap((key) => lot.get(key) ?? [])
    .filter(({ place }) => place !== hold.place);
  const there = new Map(found.map((row) => [row.key, row]));
  for (const { key } of moved) there.delete(key);
  return { there: [...there.values()], moved };
}
