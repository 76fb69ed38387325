// Tracks when a lot's recent changes happened, so that a count can be compared with the books as of its own time.
import { instantOf, subtract, type Fold, type Instant, type Quantity, type Recorded } from '#kernel';
import type { LotId } from '../lot-state/lot.events.ts';
import { evolveLot, lotFold, type AnyLotEvent, type HeldLot, type Lot } from '../lot-state/lot.ts';
import type { CountReopened } from '../lot-state/movement.events.ts';
import { isBookedFor, type StandingCount } from '../lot-state/standing-counts.ts';
import type { Comparison, CountEvent } from '../counts/count.events.ts';

/** How many changes to keep per lot. This keeps the state small, however long a heap is in use. */
export const MAX_CHANGES = 500;

export type Whereabouts = Pick<HeldLot, 'owner' | 'custodian' | 'location'> & { readonly place?: string | undefined };

interface Change {
  readonly position: number;
  readonly at: Instant;
  /** Orders changes of one instant. A correction takes its entry's place, and a difference its count's. */
  readonly order: number;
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

/** A counted amount that is not booked yet. If a late entry has reopened it, `countedBy` is who made that entry. */
export type WaitingCount = Comparison & Tally;

export interface LotBook {
  readonly lot: Lot;
  readonly begunAt?: Instant;
  readonly changes: readonly Change[];
  /** The time of the latest change that was dropped from `changes`. */
  readonly forgottenUpTo?: Instant;
  readonly waiting: readonly WaitingCount[];
}

export const occurredOrRecordedAt = ({ data, time }: Recorded<AnyLotEvent>): Instant =>
  ('occurredAt' in data ? data.occurredAt : undefined) ?? instantOf(time);

/** When a change happened, and its place in that instant. Undefined for a correction of what is too old for the book. */
export function momentOf(event: Recorded<AnyLotEvent>, { lot, changes }: LotBook) {
  const own = { at: occurredOrRecordedAt(event), order: event.position };
  if (event.type !== 'QuantityBooked' || lot.status === 'absent') return own;
  const { corrects, load, via } = event.data;
  const count = [...(lot.counts ?? []), lot.opening].find((one) => one && isBookedFor(one, lot.lot, event.data));
  if (count) return { at: count.at, order: count.position };
  if (via !== undefined) return changes.find(({ position }) => position === via);
  if (corrects === undefined) return own;
  return changes.find((change) => change.position === corrects || (load !== undefined && change.load === load));
}

/** By how much the books exceed a count. That is nothing, unless it is set aside, or is from before event format 10. */
export function gapAt({ lot, changes, forgottenUpTo = '' }: LotBook, { at, position, counted }: StandingCount) {
  if (lot.status === 'absent' || at <= forgottenUpTo) return undefined;
  const later = changes.filter((one) => one.at > at || (one.at === at && one.order > position));
  return later.reduce((left, { by }) => subtract(left, by), subtract(lot.quantity, counted));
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
  const { position } = event;
  if (book.lot.status === 'absent') {
    const at = occurredOrRecordedAt(event);
    return { ...book, lot, begunAt: at, changes: [{ position, at, order: position, by: lot.quantity }] };
  }
  const { owner, custodian, location, place, quantity } = book.lot;
  const hasMoved =
    owner !== lot.owner || custodian !== lot.custodian || location !== lot.location || place !== lot.place;
  const moment = momentOf(event, book);
  const by = subtract(lot.quantity, quantity);
  if (!moment || (by.amount === '0' && !hasMoved)) return { ...book, lot };
  const { at, order } = moment;
  const { begunAt = at } = book;
  const from = hasMoved ? { owner, custodian, location, place } : undefined;
  return appendChange(
    { ...book, lot, ...(at < begunAt && { begunAt: at }) },
    { position, at, order, by, from, load: event.type === 'LotMerged' ? event.data.lot : undefined },
  );
}

type LotCountEvent = Exclude<CountEvent, { type: 'PlaceCounted' }>;

function applyCountEvent(book: LotBook, event: Recorded<LotCountEvent>): LotBook {
  const { count, outcome, replaces } = event.data;
  const { supersedes, ...comparison } = { supersedes: undefined, ...event.data };
  const ended = [count, supersedes, outcome === 'agrees' || outcome === 'booked' ? replaces : undefined];
  const waiting = book.waiting.filter((one) => !ended.includes(one.count));
  if (outcome === 'waiting') waiting.push({ ...comparison, countedBy: event.actor });
  return { ...book, lot: evolveLot(book.lot, event), waiting };
}

function applyReopening(book: LotBook, event: Recorded<CountReopened>): LotBook {
  const { countedAt: occurredAt, ...data } = event.data;
  const reopened = { ...data, occurredAt, outcome: 'waiting', because: 'grown', countedBy: event.actor } as const;
  return { ...book, lot: evolveLot(book.lot, event), waiting: [...book.waiting, reopened] };
}

export const lotBookFold: Fold<AnyLotEvent | LotCountEvent, LotBook> = {
  name: 'counted-lot',
  initial: { lot: lotFold.initial, changes: [], waiting: [] },
  evolve(book, event) {
    if (event.type === 'LotCounted' || event.type === 'CountedLotReviewed') return applyCountEvent(book, event);
    return event.type === 'CountReopened' ? applyReopening(book, event) : applyLotEvent(book, event);
  },
};
