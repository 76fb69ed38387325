// Tracks when a lot's recent changes happened, so that a count can be compared with the books as of its own time.
import { instantOf, subtract, type Fold, type Instant, type Quantity, type Recorded } from '#kernel';
import type { LotId } from '../lot-state/lot.events.ts';
import { evolveLot, lotFold, type AnyLotEvent, type HeldLot, type Lot } from '../lot-state/lot.ts';
import type { Comparison, CountEvent } from '../counts/count.events.ts';

/** How many changes to keep per lot. This keeps the state small, however long a heap is in use. */
export const MAX_CHANGES = 500;

export type Whereabouts = Pick<HeldLot, 'owner' | 'custodian' | 'location'> & { readonly place?: string | undefined };

interface Change {
  readonly position: number;
  readonly at: Instant;
  readonly by: Quantity;
  /** The lot that was merged into this one. */
  readonly load?: LotId | undefined;
  /** The lot's previous owner, holder and place, if it moved or changed hands. */
  readonly from?: Whereabouts | undefined;
}

/** The amount that one person counted for one lot. */
export interface Tally {
  readonly count: string;
  readonly countedBy: string;
  readonly occurredAt: Instant;
  readonly counted: Quantity;
}

export interface LotBook {
  readonly lot: Lot;
  readonly begunAt?: Instant;
  readonly changes: readonly Change[];
  /** The time of the latest change that was dropped from `changes`. */
  readonly forgottenUpTo?: Instant;
  readonly countedAt?: Instant;
  /** A large difference that is waiting for a second person's confirmation. */
  readonly waiting?: (Comparison & Tally) | undefined;
}

export const occurredOrRecordedAt = ({ data, time }: Recorded<AnyLotEvent>): Instant =>
  ('occurredAt' in data ? data.occurredAt : undefined) ?? instantOf(time);

/**
 * When a change happened. A correction is dated to the time of the entry that it corrects. Returns undefined if that
 * entry is too old to be in `changes`.
 */
export function effectiveTimeOf(event: Recorded<AnyLotEvent>, changes: readonly Change[]): Instant | undefined {
  if (event.type !== 'QuantityBooked' || event.data.corrects === undefined) return occurredOrRecordedAt(event);
  const { corrects, load } = event.data;
  return changes.find((change) => change.position === corrects || (load !== undefined && change.load === load))?.at;
}

function appendChange(book: LotBook, change: Change): LotBook {
  const [oldest] = book.changes;
  if (!oldest || book.changes.length < MAX_CHANGES) return { ...book, changes: [...book.changes, change] };
  const { forgottenUpTo = oldest.at } = book;
  return {
    ...book,
    changes: [...book.changes.slice(1), change],
    forgottenUpTo: oldest.at > forgottenUpTo ? oldest.at : forgottenUpTo,
  };
}

/** The change itself stays, because it dates the corrections of its weight. */
const withoutMove = (book: LotBook, position: number): LotBook => ({
  ...book,
  changes: book.changes.map((change) => (change.position === position ? { ...change, from: undefined } : change)),
});

function applyLotEvent(book: LotBook, event: Recorded<AnyLotEvent>): LotBook {
  const lot = evolveLot(book.lot, event);
  if (lot === book.lot || lot.status === 'absent') return book;
  if (event.type === 'TransferCancelled') return { ...withoutMove(book, event.data.corrects), lot };
  if (book.lot.status === 'absent') return { ...book, lot, begunAt: occurredOrRecordedAt(event) };
  const { owner, custodian, location, place, quantity } = book.lot;
  const hasMoved =
    owner !== lot.owner || custodian !== lot.custodian || location !== lot.location || place !== lot.place;
  const at = effectiveTimeOf(event, book.changes);
  const by = subtract(lot.quantity, quantity);
  if (at === undefined || (by.amount === '0' && !hasMoved)) return { ...book, lot };
  const from = hasMoved ? { owner, custodian, location, place } : undefined;
  return appendChange(
    { ...book, lot },
    { position: event.position, at, by, from, load: event.type === 'LotMerged' ? event.data.lot : undefined },
  );
}

export const lotBookFold: Fold<AnyLotEvent | Exclude<CountEvent, { type: 'PlaceCounted' }>, LotBook> = {
  name: 'counted-lot',
  initial: { lot: lotFold.initial, changes: [] },
  evolve(book, event) {
    if (event.type === 'CountedLotReviewed') return { ...book, waiting: undefined };
    if (event.type !== 'LotCounted') return applyLotEvent(book, event);
    const { supersedes: _, ...comparison } = event.data;
    const { outcome, occurredAt } = comparison;
    if (outcome === 'superseded') return book;
    return {
      ...book,
      countedAt: occurredAt,
      waiting: outcome === 'waiting' ? { ...comparison, countedBy: event.actor } : undefined,
    };
  },
};
