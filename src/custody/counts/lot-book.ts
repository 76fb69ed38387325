// A lot's recent changes by the time they happened, so that a count can be compared with the books as of the counting.
import { instantOf, subtract, type Fold, type Instant, type Quantity, type Recorded } from '#kernel';
import type { LotId } from '../lots/lot.events.ts';
import { evolveLot, lotFold, type AnyLotEvent, type HeldLot, type Lot } from '../lots/lot.ts';
import type { Comparison, CountEvent } from './count.events.ts';
import { countRejections } from './rejections.ts';

/** Keeps the fold small, however long a heap is in use. */
export const MOST_CHANGES = 500;

type Whereabouts = Pick<HeldLot, 'owner' | 'custodian' | 'location'> & { readonly place?: string | undefined };

interface Change {
  readonly position: number;
  readonly at: Instant;
  readonly by: Quantity;
  /** The lot that was merged into this one. */
  readonly load?: LotId | undefined;
  /** Where the lot was before, if it moved or changed hands. */
  readonly from?: Whereabouts | undefined;
}

/** What one person counted of a lot. */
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
  /** The latest time among the changes that are no longer kept. */
  readonly forgottenUpTo?: Instant;
  readonly countedAt?: Instant;
  /** A large difference that needs a second person. */
  readonly waiting?: (Comparison & Tally) | undefined;
}

const statedTime = ({ data, time }: Recorded<AnyLotEvent>): Instant =>
  ('occurredAt' in data ? data.occurredAt : undefined) ?? instantOf(time);

/** A correction takes the time of the entry that it corrects. Undefined if that entry precedes all changes that are kept. */
function timeOf(event: Recorded<AnyLotEvent>, changes: readonly Change[]): Instant | undefined {
  if (event.type !== 'QuantityBooked' || event.data.corrects === undefined) return statedTime(event);
  const { corrects, load } = event.data;
  return changes.find((change) => change.position === corrects || (load !== undefined && change.load === load))?.at;
}

function withChange(book: LotBook, change: Change): LotBook {
  const [oldest] = book.changes;
  if (!oldest || book.changes.length < MOST_CHANGES) return { ...book, changes: [...book.changes, change] };
  const { forgottenUpTo = oldest.at } = book;
  return {
    ...book,
    changes: [...book.changes.slice(1), change],
    forgottenUpTo: oldest.at > forgottenUpTo ? oldest.at : forgottenUpTo,
  };
}

function afterLotEvent(book: LotBook, event: Recorded<AnyLotEvent>): LotBook {
  const lot = evolveLot(book.lot, event);
  if (lot === book.lot || lot.status === 'absent') return book;
  if (book.lot.status === 'absent') return { ...book, lot, begunAt: statedTime(event) };
  const { owner, custodian, location, place, quantity } = book.lot;
  const hasMoved =
    owner !== lot.owner || custodian !== lot.custodian || location !== lot.location || place !== lot.place;
  const [at, by] = [timeOf(event, book.changes), subtract(lot.quantity, quantity)];
  if (at === undefined || (by.amount === '0' && !hasMoved)) return { ...book, lot };
  const from = hasMoved ? { owner, custodian, location, place } : undefined;
  return withChange(
    { ...book, lot },
    { position: event.position, at, by, from, load: event.type === 'LotMerged' ? event.data.lot : undefined },
  );
}

export const lotBook: Fold<AnyLotEvent | Exclude<CountEvent, { type: 'PlaceCounted' }>, LotBook> = {
  name: 'counted-lot',
  initial: { lot: lotFold.initial, changes: [] },
  evolve(book, event) {
    if (event.type === 'CountedLotReviewed') return { ...book, waiting: undefined };
    if (event.type !== 'LotCounted') return afterLotEvent(book, event);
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

/** The lot without the changes that happened after a time. @throws Rejection NotAtCountedPlace, CountTooOld */
export function lotAsOf(lot: HeldLot, book: LotBook, time: Instant): Whereabouts & { readonly quantity: Quantity } {
  const { begunAt = time, forgottenUpTo = time } = book;
  if (time < begunAt) throw countRejections.NotAtCountedPlace({ lot: lot.lot });
  if (time < forgottenUpTo) throw countRejections.CountTooOld({ lot: lot.lot });
  const since = book.changes.filter(({ at }) => at > time);
  const { owner, custodian, location, place } = since.find(({ from }) => from)?.from ?? lot;
  return {
    owner,
    custodian,
    location,
    place,
    quantity: since.reduce((left, { by }) => subtract(left, by), lot.quantity),
  };
}
