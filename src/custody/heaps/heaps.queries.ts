// Queries for thefts, places, emptied heaps and lots that could be merged.
import {
  after,
  dimensionOf,
  isPositive,
  maySee,
  negated,
  subtract,
  type Instant,
  type Quantity,
  type Viewer,
} from '#kernel';
import { readVisiblePage, toPageOptions, type Page, type Read, type ReaderOf, type RequestedPage } from '#runtime';
import { membersAnd } from '../lot-state/lot.events.ts';
import type { CustodyTables, LotRow } from '../material-custody/material-custody.queries.ts';
import { theftKey, type heapsView } from './heaps.view.ts';
import { matchRecoveries } from './recoveries.ts';

type Tables = typeof heapsView.tables;
export type HeapTables = ReaderOf<Tables>;
export type TheftRow = Read<Tables['theft']['columns']>;
export type PlaceRow = NonNullable<ReturnType<CustodyTables['place']['get']>>;

/** A theft is visible to members, and to the parties that owned or held the lot at the time. */
const whoMaySeeTheft = ({ owner, custodian }: TheftRow) => membersAnd(owner, custodian);

/**
 * Whether a lot contains several loads. Pages check this before showing a lot's source, which is only that of its first
 * load.
 */
export const isMixed = ({ mixed }: HeapTables, lot: string): boolean => mixed.get(lot) !== undefined;

/** Whether a lot is a heap with nothing left in it. It can still take entries for the days before. */
export const isEmptiedHeap = ({ emptying }: HeapTables, { key, amount, mergedInto }: LotRow): boolean =>
  amount === '0' && mergedInto === null && emptying.count({ lot: key }) > 0;

/** Long enough for a notebook that is typed once a month. After that, only its label or a link leads to the heap. */
const EMPTIED_HEAP_LISTED_FOR = { days: 60 };
const EMPTYINGS_SEARCHED = 100;
/** For each material at a place. A yard that keeps every load apart empties many lots a day. */
const MAX_EMPTIED_ALIKE = 3;

export type EmptiedHeap = LotRow & { readonly emptiedAt: Instant };

/** The heaps of a custodian that were emptied lately and are still empty, latest first. Does no access control. */
export function listEmptiedHeaps(
  { emptying }: HeapTables,
  { emptied }: CustodyTables,
  custodian: string,
  now: Instant,
): EmptiedHeap[] {
  const heaps = new Map<string, EmptiedHeap>();
  const { rows } = emptying.list({ where: { custodian }, order: 'newest', limit: EMPTYINGS_SEARCHED });
  for (const { lot, occurredAt, recordedAt } of rows) {
    if (now > after(recordedAt, EMPTIED_HEAP_LISTED_FOR)) break;
    const row = heaps.has(lot) ? undefined : emptied.get(lot);
    if (row?.custodian === custodian && row.mergedInto === null) heaps.set(lot, { ...row, emptiedAt: occurredAt });
  }
  const alike = Map.groupBy(heaps.values(), ({ material, location }) => `${material} ${location}`);
  return [...alike.values()].flatMap((some) => some.slice(0, MAX_EMPTIED_ALIKE));
}

export const listThefts = ({ theft }: HeapTables, viewer: Viewer, page: RequestedPage): Page<TheftRow> =>
  readVisiblePage(viewer, whoMaySeeTheft, (later) => theft.list({ order: 'newest', ...toPageOptions(page, later) }));

export function findTheftFromLot(
  { theft }: HeapTables,
  viewer: Viewer,
  { key, owner }: Pick<LotRow, 'key' | 'owner'>,
): TheftRow | undefined {
  const row = theft.get(theftKey(key, owner));
  return row && maySee(viewer, whoMaySeeTheft(row)) ? row : undefined;
}

/** One theft. A `TheftRow` adds up all those from one lot. */
export interface Theft extends Omit<TheftRow, 'key' | 'since'> {
  /** The log position of its booking. */
  readonly position: number;
  readonly recoveries: readonly { readonly quantity: Quantity; readonly at: Instant; readonly by: string }[];
}

/** A lot's thefts, oldest first. Does no access control. */
export function listTheftsOfLot({ booking }: HeapTables, lot: string): Theft[] {
  const bookings = [...booking.scan({ lot })];
  const matches = matchRecoveries(bookings);
  return bookings.flatMap((row) => {
    const { key, since: _, change, isRecovery, ...booked } = row;
    const taken = negated(change);
    if (isRecovery || !isPositive(taken)) return [];
    const recoveries = matches
      .filter(({ theft }) => theft.key === key)
      .map(({ quantity, recovery: { at, by } }) => ({ quantity, at, by }));
    const missing = recoveries.map(({ quantity }) => quantity).reduce(subtract, taken);
    return { ...booked, position: Number(key), taken, missing, recoveries };
  });
}

export const maySeePlace = (viewer: Viewer, { party }: PlaceRow): boolean => maySee(viewer, membersAnd(party));

/** The newest lots that could be merged into the heap. */
export function findMergeableLots({ lot }: CustodyTables, heap: LotRow, limit: number): readonly LotRow[] {
  const { material, owner, custodian, model } = heap;
  if (model === 'identity-preserved') return [];
  const isOtherAvailableLot = (row: LotRow): boolean =>
    row.key !== heap.key && row.transfer === null && row.container === null;
  const canMixWithHeap = (row: LotRow): boolean =>
    row.inTrustFor === heap.inTrustFor && dimensionOf(row.unit) === dimensionOf(heap.unit);
  return lot
    .find({ where: { material, owner, custodian, model }, order: 'newest', limit })
    .rows.filter(isOtherAvailableLot)
    .filter(canMixWithHeap);
}
