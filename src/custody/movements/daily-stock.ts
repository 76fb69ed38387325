// What a lot held at the end of each day, so that a late entry cannot take material that had not arrived yet.
// Whole days in the community's time zone are compared, because times of day are often guessed or missing.
import type { Charter } from '#community';
import {
  add,
  compare,
  defined,
  instantOf,
  isNegative,
  isPositive,
  localDayNumber,
  msOf,
  subtract,
  type Fold,
  type Instant,
  type Quantity,
  type Recorded,
  type Rejection,
} from '#kernel';
import type { Load } from '#runtime';
import { momentOf, lotBookFold, occurredOrRecordedAt, type LotBook } from './lot-book.ts';
import { lotStream, type LotId } from '../lot-state/lot.events.ts';
import type { AnyLotEvent, HeldLot, Lot } from '../lot-state/lot.ts';
import { movementRejections } from './rejections.ts';

/** How many days with entries to keep per lot. Older entries count as if they were made on the lot's first day. */
export const MAX_DAYS = 1000;

interface Day {
  readonly number: number;
  /** Some moment of that day. */
  readonly at: Instant;
}

export interface DailyStock {
  readonly timeZone: string;
  readonly book: LotBook;
  /** The net change on each day that had one, oldest first. */
  readonly days: readonly (Day & { readonly change: Quantity })[];
  /** When the lot was last handed over. Its holder had none of it before that day. */
  readonly handedOverAt?: Instant | undefined;
  /** The handover before that one. It is the last again if that one is cancelled. */
  readonly earlierHandoverAt?: Instant | undefined;
}

export type DailyStocks = ReadonlyMap<LotId, DailyStock>;

/** The details of the rejection `NotInLotThen`. */
export interface Shortfall {
  readonly lot: LotId;
  readonly occurredAt: Instant;
  /** What the lot held at the end of that day. */
  readonly quantity: Quantity;
  /** How much more it would have needed, on the day of `later` if there is one. */
  readonly missing: Quantity;
  /** When the lot arrived, if that was on a later day. */
  readonly arrivedAt?: Instant;
  /** Whether it arrived by a handover. No earlier load can then make up for it. */
  readonly wasHandedOver?: true;
  /** Whether the lot is on offer. A part that was split off for an offer begins on the offer's day. */
  readonly isOffered?: true;
  /** The least that the lot held afterwards, if that is less. */
  readonly later?: { readonly at: Instant; readonly quantity: Quantity };
}

const dayOf = (at: Instant, { timeZone }: DailyStock): Day => ({ number: localDayNumber(msOf(at), timeZone), at });

/**
 * A correction counts from the entry that it corrects. If that entry is not in the lot's book, the doubt favours the
 * keeper: more counts from the start, and less only from now.
 */
function timeOfChange(event: Recorded<AnyLotEvent>, change: Quantity, book: LotBook): Instant {
  const stated = 'occurredAt' in event.data ? event.data.occurredAt : undefined;
  return (
    momentOf(event, book)?.at ?? stated ?? (isPositive(change) ? book.begunAt : undefined) ?? instantOf(event.time)
  );
}

function addChange(days: DailyStock['days'], day: Day, change: Quantity): DailyStock['days'] {
  const index = days.findLastIndex(({ number }) => number <= day.number);
  const known = days[index];
  if (known?.number === day.number) return days.with(index, { ...known, change: add(known.change, change) });
  const all = days.toSpliced(index + 1, 0, { ...day, change });
  const [first, second] = all;
  if (all.length <= MAX_DAYS || !first || !second) return all;
  return all.toSpliced(0, 2, { ...first, change: add(first.change, second.change) });
}

export function evolveDailyStock(stock: DailyStock, event: Recorded<AnyLotEvent>): DailyStock {
  const book = lotBookFold.evolve(stock.book, event);
  const before = stock.book.lot;
  const after = book.lot;
  if (after.status === 'absent') return stock;
  if (event.type === 'OfferAccepted' && before.status === 'held' && before.custodian !== after.custodian)
    return { ...stock, book, handedOverAt: occurredOrRecordedAt(event), earlierHandoverAt: stock.handedOverAt };
  if (event.type === 'TransferCancelled' && event.data.lot === after.lot)
    return { ...stock, book, handedOverAt: stock.earlierHandoverAt };
  const change = before.status === 'held' ? subtract(after.quantity, before.quantity) : after.quantity;
  if (change.amount === '0') return { ...stock, book };
  return { ...stock, book, days: addChange(stock.days, dayOf(timeOfChange(event, change, stock.book), stock), change) };
}

export const dailyStockFold = (timeZone: string): Fold<AnyLotEvent, DailyStock> => ({
  name: 'daily-stock',
  initial: { timeZone, book: lotBookFold.initial, days: [] },
  evolve: evolveDailyStock,
});

export const loadDailyStock = (lot: LotId, charter: Charter, load: Load): DailyStock =>
  load(dailyStockFold(charter.status === 'absent' ? 'UTC' : charter.timeZone), lotStream(lot));

/** Loads nothing for an act that is not backdated: what the lots hold now decides it. */
export function loadDailyStocks(
  lots: readonly Lot[],
  occurredAt: string | undefined,
  charter: Charter,
  load: Load,
): DailyStocks {
  const ids = occurredAt === undefined ? [] : lots.flatMap((lot) => (lot.status === 'held' ? lot.lot : []));
  return new Map(ids.map((id) => [id, loadDailyStock(id, charter, load)]));
}

/** What the lot held at the end of a day, and the least that it has held at the end of any day since. */
function amountsSince(day: Day, { days }: DailyStock, lot: HeldLot) {
  let quantity = lot.quantity;
  let least = { at: day.at, quantity };
  for (const { at, change } of days.slice(days.findLastIndex(({ number }) => number <= day.number) + 1).toReversed()) {
    if (compare(quantity, least.quantity) <= 0) least = { at, quantity };
    quantity = subtract(quantity, change);
  }
  return { quantity, later: compare(least.quantity, quantity) < 0 ? least : undefined };
}

/** The least that the lot held at the end of any day from one moment's day until before another's. */
export function leastHeld(stock: DailyStock, from: Instant, until: Instant | undefined): Quantity | undefined {
  const {
    book: { lot },
    days,
  } = stock;
  if (lot.status === 'absent') return undefined;
  const first = dayOf(from, stock).number;
  const end = until === undefined ? Infinity : dayOf(until, stock).number;
  let [held, least]: [Quantity, Quantity?] = [lot.quantity];
  for (const { number, change } of first < end ? days.toReversed() : []) {
    if (number < end && (!least || compare(held, least) < 0)) least = held;
    if (number <= first) break;
    held = subtract(held, change);
  }
  return least;
}

const atLeastZero = (quantity: Quantity): Quantity => (isNegative(quantity) ? { ...quantity, amount: '0' } : quantity);

/**
 * Refuses to take an amount from a lot on a past day if that day, or any day since, would end with less than nothing.
 * @param shown The stock to describe in the refusal, if `stock` already includes other steps of the same command.
 */
export function whyNotInLotThen(
  stock: DailyStock,
  occurredAt: Instant,
  amount: Quantity,
  shown: DailyStock = stock,
): Rejection | undefined {
  const { lot } = stock.book;
  if (lot.status === 'absent' || shown.book.lot.status === 'absent') return undefined;
  const day = dayOf(occurredAt, stock);
  const refuse = (shortfall: Omit<Shortfall, 'lot' | 'occurredAt'>) =>
    movementRejections.NotInLotThen({ lot: lot.lot, occurredAt, ...shortfall });
  const arrivedAt = stock.handedOverAt ?? stock.days[0]?.at;
  if (arrivedAt !== undefined && day.number < dayOf(arrivedAt, stock).number)
    return refuse({
      quantity: { ...lot.quantity, amount: '0' },
      missing: amount,
      arrivedAt,
      ...(stock.handedOverAt !== undefined && { wasHandedOver: true }),
      ...(lot.status === 'held' && lot.offer && { isOffered: true }),
    });
  const held = amountsSince(day, stock, lot);
  const missing = subtract(amount, held.later?.quantity ?? held.quantity);
  if (!isPositive(missing)) return undefined;
  const shownLot = shown.book.lot;
  const shownOn = (at: Instant): Quantity => atLeastZero(amountsSince(dayOf(at, shown), shown, shownLot).quantity);
  // The day comes from `stock`, in which a later count has already taken this entry.
  const later = held.later && { at: held.later.at, quantity: shownOn(held.later.at) };
  return refuse({ quantity: shownOn(occurredAt), missing, ...defined({ later }) });
}
