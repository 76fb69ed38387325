// Compares a counted amount with the books as they were at that time, and books the difference with that date.
import { add, convert, defined, isNegative, isPositive, negated, quantity, subtract, type Quantity } from '#kernel';
import { isOutside } from '../lot-state/holder.ts';
import type { AnyLotEvent, HeldLot } from '../lot-state/lot.ts';
import { firstCountAfter, isLargeGrowth, type StandingCount } from '../lot-state/standing-counts.ts';
import { findIntakeViolations, type IntakeContext } from '../lots/intake.ts';
import { leastHeld, type DailyStock } from '../movements/daily-stock.ts';
import { gapAt, type Tally } from '../movements/lot-book.ts';
import { Movement, requireValidQuantity } from '../movements/movement.ts';
import type { Comparison, CountOutcome, WaitingReason } from './count.events.ts';
import type { lotAsOf } from './lot-as-of.ts';

/** One counted lot, with the state needed to compare it with the books. */
export interface Line {
  readonly tally: Tally;
  readonly lot: HeldLot;
  readonly dailyStock: DailyStock;
  readonly whenCounted: ReturnType<typeof lotAsOf>;
  /** The count that this one replaces. If it has gone back to waiting, that is this count itself. */
  readonly earlier: StandingCount | undefined;
  /** The person who counted, and the lot's owner and holder at that time. */
  readonly context: IntakeContext;
}

export interface Compared extends Line {
  readonly comparison: Comparison;
  /** What the count would add to the lot. */
  readonly change: Quantity;
}

/** The amount in the books when the lot was counted, with whatever is booked for the earlier count. */
function amountThen({ earlier, dailyStock, whenCounted: { quantity: then } }: Line): Quantity {
  const gap = earlier && gapAt(dailyStock.book, earlier);
  return gap ? convert(add(earlier.counted, gap), then.unit) : then;
}

const mayNotAddMaterial = ({ lot, context }: Line): boolean =>
  [context.owner, context.custodian].some(isOutside) || findIntakeViolations(lot, context) !== undefined;

function whyCannotBook({ lot, whenCounted, context }: Line, change: Quantity): CountOutcome | undefined {
  if (change.amount === '0') return undefined;
  const hasChangedHands = lot.custodian !== whenCounted.custodian || lot.owner !== whenCounted.owner;
  if (hasChangedHands || lot.mergedInto !== undefined) return 'gone';
  if (lot.offer || (lot.trust && !lot.trust.ended)) return 'locked';
  const isForbidden = isPositive(change) && (isOutside(context.custodian) || findIntakeViolations(lot, context));
  return isForbidden ? 'forbidden' : undefined;
}

export function compareWithBooks(line: Line): Compared {
  const { tally, earlier } = line;
  const { count, occurredAt } = tally;
  const { lot, material } = line.lot;
  const { owner, custodian } = line.whenCounted;
  const then = amountThen(line);
  const stated = quantity(tally.counted.amount, tally.counted.unit);
  const counted = convert(isPositive(stated) ? requireValidQuantity(stated) : stated, then.unit);
  const book = earlier ? convert(subtract(then, earlier.difference), then.unit) : then;
  const change = subtract(counted, then);
  const outcome = whyCannotBook(line, change) ?? (counted.amount === book.amount ? 'agrees' : 'booked');
  const replaces = defined({ replaces: earlier?.count === count ? undefined : earlier?.count });
  const comparison = {
    count,
    lot,
    material,
    owner,
    custodian,
    occurredAt,
    counted,
    book,
    outcome,
    ...replaces,
    ...(mayNotAddMaterial(line) && { staysOffBooks: true as const }),
  };
  return { ...line, comparison, change };
}

export const wouldStand = ({ outcome }: Comparison): boolean => outcome === 'agrees' || outcome === 'booked';

const isBeforeLotBegan = ({ tally, dailyStock: { book } }: Line): boolean =>
  book.begunAt !== undefined && tally.occurredAt < book.begunAt;

/** A find does not fit before the lot began. A loss does not if a day before the next count would end below nothing. */
export function fitsBooks(line: Compared): boolean {
  const { tally, lot, dailyStock, change } = line;
  if (!isNegative(change)) return change.amount === '0' || !isBeforeLotBegan(line);
  const least = leastHeld(dailyStock, tally.occurredAt, firstCountAfter(lot.counts, tally.occurredAt)?.at);
  return !least || !isNegative(add(least, change));
}

export function whySecondIsNeeded({
  tally,
  earlier,
  comparison,
  change,
  context,
}: Compared): WaitingReason | undefined {
  const isOthers = comparison.replaces !== undefined && earlier?.soleAuthor !== tally.countedBy;
  if (isOthers && (change.amount !== '0' || earlier?.isSetAside)) return 'replaces';
  const nothing = { ...change, amount: '0' };
  return isLargeGrowth(context.charter, earlier ?? { difference: nothing, agreed: nothing }, change)
    ? 'large'
    : undefined;
}

export function bookDifference(line: Compared, isSeconded: boolean): readonly AnyLotEvent[] {
  const { lot, dailyStock, earlier, context, comparison, change } = line;
  if (!wouldStand(comparison) || change.amount === '0') return [];
  const act = { ...context, isSeconded, dailyStocks: new Map([[lot.lot, dailyStock]]) };
  const movement = new Movement(act, [lot], comparison.occurredAt);
  if (lot.container !== undefined && !movement.hasMoreThan(lot.lot, negated(change))) movement.unpackMissing(lot.lot);
  const fields = { partOf: { kind: 'count', id: comparison.count } } as const;
  if (earlier) movement.recount(lot.lot, earlier, change, fields);
  else movement.book(lot.lot, { cause: isNegative(change) ? 'lost' : 'found', change, ...fields });
  return movement.events;
}
