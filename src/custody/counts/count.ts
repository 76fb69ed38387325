// Decides on stock counts. Each lot is compared with the books as they were at the time of the count, and any
// difference is booked with that date.
// A count that is entered after a more recent one changes that one's difference, like any other late entry.
import { isLargeDifference, isOnlyEligibleConfirmer } from '#community';
import {
  accept,
  convert,
  decider,
  defined,
  isNegative,
  isPositive,
  negated,
  quantity,
  subtract,
  type Act,
  type Quantity,
} from '#kernel';
import { asUnpacked } from '../containers/container.ts';
import { loanRejections } from '../loans/rejections.ts';
import { actsFor, isInNameOf, isOutside, isOurs } from '../lot-state/holder.ts';
import { findIntakeViolations, type IntakeContext } from '../lots/intake.ts';
import type { AnyLotEvent, HeldLot } from '../lot-state/lot.ts';
import type { DailyStock } from '../movements/daily-stock.ts';
import { assertLotUnlocked } from '../movements/in-hand.ts';
import { requireValidQuantity, Movement } from '../movements/movement.ts';
import { placeFieldsOf, type Place } from '../movements/place.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import type { ConfirmCountedLot, CountPlace, DismissCountedLot } from './count.commands.ts';
import type { Comparison, CountEvent, CountOutcome } from './count.events.ts';
import type { Tally } from '../movements/lot-book.ts';
import type { lotAsOf } from './lot-as-of.ts';
import { countRejections as rejections } from './rejections.ts';

/** One counted lot, with the state needed to compare it with the books. */
export interface Line {
  readonly tally: Tally;
  readonly lot: HeldLot;
  readonly dailyStock: DailyStock;
  readonly whenCounted: ReturnType<typeof lotAsOf>;
  /** The person who counted, and the lot's owner and holder at that time. */
  readonly context: IntakeContext;
}

type Events = readonly (CountEvent | AnyLotEvent)[];

function decideCountOutcome(line: Line, difference: Quantity): CountOutcome {
  const { tally, lot, dailyStock, whenCounted, context } = line;
  const { book } = dailyStock;
  if (book.waiting && book.waiting.occurredAt > tally.occurredAt) return 'superseded';
  if (difference.amount === '0') return 'agrees';
  const hasChangedHands = lot.custodian !== whenCounted.custodian || lot.owner !== whenCounted.owner;
  if (hasChangedHands || lot.mergedInto !== undefined) return 'gone';
  if (lot.offer || (lot.trust && !lot.trust.ended)) return 'locked';
  return isPositive(difference) && (isOutside(context.custodian) || findIntakeViolations(lot, context))
    ? 'forbidden'
    : 'booked';
}

function compareWithBooks(line: Line): Comparison {
  const {
    tally,
    lot: { lot, material },
    whenCounted: { owner, custodian, quantity: book },
  } = line;
  const stated = quantity(tally.counted.amount, tally.counted.unit);
  const counted = convert(isPositive(stated) ? requireValidQuantity(stated) : stated, book.unit);
  const outcome = decideCountOutcome(line, subtract(counted, book));
  return { count: tally.count, lot, material, owner, custodian, occurredAt: tally.occurredAt, counted, book, outcome };
}

function bookDifference(
  { lot, dailyStock, context }: Line,
  { count, counted, book, occurredAt, outcome }: Comparison,
): Events {
  if (outcome !== 'booked') return [];
  const movement = new Movement({ ...context, dailyStocks: new Map([[lot.lot, dailyStock]]) }, [lot], occurredAt);
  const change = subtract(counted, book);
  if (lot.container !== undefined && !movement.hasMoreThan(lot.lot, negated(change))) movement.unpackMissing(lot.lot);
  const booking = {
    cause: isNegative(change) ? 'lost' : 'found',
    change,
    partOf: { kind: 'count', id: count },
  } as const;
  const staysOffBooks =
    isNegative(change) && ([context.owner, context.custodian].some(isOutside) || findIntakeViolations(lot, context));
  movement.book(lot.lot, staysOffBooks ? { ...booking, staysOffBooks: true } : booking);
  return movement.events;
}

/** A borrower cannot write off a loan, so they cannot count it away either. The community's own counts are exempt. */
function isLossOfBorrowedLot({ lot, context }: Line, { outcome, counted, book }: Comparison): boolean {
  const { custodian, owner, membership } = context;
  if (!lot.loan || outcome !== 'booked' || !isNegative(subtract(counted, book))) return false;
  return !isOurs(custodian) && !actsFor(owner, { act: context, membership }, 'transfers');
}

function countLot(line: Line, { place, location }: ReturnType<typeof placeFieldsOf>, isAlone: boolean): Events {
  const {
    lot: { lot },
    dailyStock: { book },
    whenCounted,
    context,
  } = line;
  const { custodian, membership, charter } = context;
  if (!actsFor(custodian, { act: context, membership }, 'transfers')) throw custodyRejections.NotTheCustodian({ lot });
  if (!isInNameOf(context, custodian)) throw custodyRejections.InAnotherName();
  const wasThere = whenCounted.place === undefined ? whenCounted.location === location : whenCounted.place === place;
  if (!wasThere) throw rejections.NotAtCountedPlace({ lot });
  const comparison = compareWithBooks(line);
  if (isLossOfBorrowedLot(line, comparison)) throw loanRejections.OnlyOwnerWritesOffLoan({ lot });
  const waits =
    !isAlone &&
    comparison.outcome === 'booked' &&
    isLargeDifference(charter, subtract(comparison.counted, comparison.book));
  const outcome = waits ? 'waiting' : comparison.outcome;
  const data = {
    ...comparison,
    outcome,
    ...defined({ supersedes: outcome === 'superseded' ? undefined : book.waiting?.count }),
  };
  return [{ type: 'LotCounted', data }, ...bookDifference(line, data)];
}

/** Counts need no state of their own. The deciders read everything from each lot's `LotBook`. */
const stateless = { name: 'stock-count', initial: null, evolve: () => null };

interface Review extends Act {
  /** Ids of the people who may confirm the difference. */
  readonly seconds: readonly string[];
}

export const stockCountDecider = decider<Events[number], null>()({
  ...stateless,
  decide: {
    CountPlace(_: CountPlace, __, context: Review & { readonly place: Place; readonly lines: readonly Line[] }) {
      const place = placeFieldsOf(context.place);
      const [first] = context.lines;
      if (!first) throw rejections.NothingCounted();
      const { count, countedBy, occurredAt } = first.tally;
      const header: CountEvent = { type: 'PlaceCounted', data: { count, ...place, countedBy, occurredAt } };
      return accept(
        header,
        ...context.lines.flatMap((line) => countLot(line, place, isOnlyEligibleConfirmer(context))),
      );
    },
  },
});

export const countConfirmationDecider = decider<Events[number], null>()({
  ...stateless,
  decide: {
    /**
     * Confirms the counted amount and compares it with the books again, since a newer entry may explain the difference.
     */
    ConfirmCountedLot(_: ConfirmCountedLot, __, { actor, seconds, line }: Review & { readonly line: Line }) {
      if (!seconds.includes(actor)) throw rejections.MayNotReviewCount();
      const data = compareWithBooks(line);
      // An offer or a trust locks the lot only temporarily, so refuse for now and leave the difference waiting.
      if (data.outcome === 'locked') assertLotUnlocked(asUnpacked(line.lot));
      return accept<Events[number]>({ type: 'CountedLotReviewed', data }, ...bookDifference(line, data));
    },
  },
});

export const countDismissalDecider = decider<CountEvent, null>()({
  ...stateless,
  decide: {
    DismissCountedLot(
      _: DismissCountedLot,
      __,
      { actor, seconds, waiting }: Review & { readonly waiting: Comparison & Tally },
    ) {
      const { countedBy, ...comparison } = waiting;
      if (actor !== countedBy && !seconds.includes(actor)) throw rejections.MayNotReviewCount();
      return accept({ type: 'CountedLotReviewed', data: { ...comparison, outcome: 'dismissed' } });
    },
  },
});
