// Queries for holds and the lots that they cover.
import { isHoldActive, repeatNeedsVoteUntil } from '#community';
import type { Instant } from '#kernel';
import type { ReaderOf } from '#runtime';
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
export const recentHolds = ({ hold }: HoldTables, now: Instant): HoldRow[] =>
  [...hold.scan()].filter((row) => now < repeatNeedsVoteUntil(row));

export const activeHolds = (tables: HoldTables, now: Instant): HoldRow[] =>
  recentHolds(tables, now).filter((row) => isHoldActive(row, now));

const holdsLotWasMovedUnder = ({ moved }: HoldTables, lot: string) => moved.get(lot)?.holds ?? [];

/** The lot's active hold that ends last, or undefined if it has none. */
export function findActiveHoldOnLot(tables: HoldTables, lot: LotRow, now: Instant): HoldRow | undefined {
  const moved = holdsLotWasMovedUnder(tables, lot.key);
  return [...tables.hold.scan()]
    .filter((row) => isHoldActive(row, now) && (moved.includes(row.key) || isAtHoldSite(lot, row)))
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
  const moved = [...tables.moved.scan()]
    .filter(({ key }) => holdsLotWasMovedUnder(tables, key).includes(hold.key))
    .flatMap(({ key }) => lot.get(key) ?? [])
    .filter(({ place }) => place !== hold.place);
  const there = new Map(found.map((row) => [row.key, row]));
  for (const { key } of moved) there.delete(key);
  return { there: [...there.values()], moved };
}
