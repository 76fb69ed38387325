// Decides on stock counts: which lines are booked, which wait, and who ends their wait.
import { isOnlyEligibleConfirmer } from '#community';
import {
  accept,
  add,
  after,
  dayOf,
  decider,
  defined,
  isNegative,
  msOf,
  negated,
  subtract,
  type Act,
  type Instant,
} from '#kernel';
import { asUnpacked } from '../containers/container.ts';
import { loanRejections } from '../loans/rejections.ts';
import { actsFor, isInNameOf, isOurs } from '../lot-state/holder.ts';
import type { AnyLotEvent } from '../lot-state/lot.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import { whyNotInLotThen } from '../movements/daily-stock.ts';
import { assertLotUnlocked } from '../movements/in-hand.ts';
import { isLargeGrowth } from '../lot-state/standing-counts.ts';
import { gapAt, type WaitingCount } from '../movements/lot-book.ts';
import { placeFieldsOf, type Place } from '../movements/place.ts';
import {
  bookDifference,
  compareWithBooks,
  fitsBooks,
  whySecondIsNeeded,
  wouldStand,
  type Compared,
  type Line,
} from './comparing.ts';
import type { ConfirmCountedLot, CountPlace, DismissCountedLot } from './count.commands.ts';
import type { CountEvent, WaitingReason } from './count.events.ts';
import { countRejections as rejections } from './rejections.ts';

type Events = readonly (CountEvent | AnyLotEvent)[];

/** A borrower cannot write off a loan, so they cannot count it away either. The community's own counts are exempt. */
function isLossOfBorrowedLot({ lot, context, comparison, change }: Compared): boolean {
  const { custodian, owner, membership } = context;
  if (!lot.loan || !wouldStand(comparison) || !isNegative(change)) return false;
  return !isOurs(custodian) && !actsFor(owner, { act: context, membership }, 'transfers');
}

function assertMayCount(
  { lot: { lot }, whenCounted, context }: Line,
  { place, location }: ReturnType<typeof placeFieldsOf>,
): void {
  const { custodian, membership } = context;
  if (!actsFor(custodian, { act: context, membership }, 'transfers')) throw custodyRejections.NotTheCustodian({ lot });
  if (!isInNameOf(context, custodian)) throw custodyRejections.InAnotherName();
  const wasThere = whenCounted.place === undefined ? whenCounted.location === location : whenCounted.place === place;
  if (!wasThere) throw rejections.NotAtCountedPlace({ lot });
}

const TYPED_AT_ONCE = { hours: 1 };

/** Whoever goes and counts again that day is checking a difference that waits. A count from a notebook is a fact of its own. */
function findRecounted({
  tally: { occurredAt },
  dailyStock: { book, timeZone },
  context,
}: Line): WaitingCount | undefined {
  const isSameDay = (at: Instant): boolean => dayOf(msOf(at), timeZone) === dayOf(msOf(occurredAt), timeZone);
  const isRecount = (at: Instant): boolean =>
    at < occurredAt && isSameDay(at) && context.now <= after(occurredAt, TYPED_AT_ONCE);
  const waiting = book.waiting.filter(({ because }) => because !== 'grown');
  return waiting.find((one) => one.occurredAt === occurredAt) ?? waiting.findLast((one) => isRecount(one.occurredAt));
}

function whyLineWaits(line: Compared, isAlone: boolean): WaitingReason | undefined {
  if (!wouldStand(line.comparison)) return undefined;
  if (!fitsBooks(line)) return 'does-not-fit';
  return isAlone ? undefined : whySecondIsNeeded(line);
}

function countLot(asked: Line, place: ReturnType<typeof placeFieldsOf>, isAlone: boolean): Events {
  assertMayCount(asked, place);
  const line = compareWithBooks(asked);
  if (isLossOfBorrowedLot(line)) throw loanRejections.OnlyOwnerWritesOffLoan({ lot: line.lot.lot });
  const data = { ...line.comparison, ...defined({ supersedes: findRecounted(line)?.count }) };
  const because = whyLineWaits(line, isAlone);
  if (because) return [{ type: 'LotCounted', data: { ...data, outcome: 'waiting', because } }];
  return [{ type: 'LotCounted', data }, ...bookDifference(line, isAlone)];
}

/** A large late entry reopens each count that it passes. Once the first takes it, the others are as they were. */
function closeCountsBehind({
  lot: { counts = [] },
  dailyStock: { book },
  earlier,
  comparison,
  change,
  context: { charter },
}: Compared): CountEvent[] {
  if (!earlier || !wouldStand(comparison)) return [];
  const events: CountEvent[] = [];
  for (const one of counts.slice(counts.indexOf(earlier) + 1)) {
    const waiting = book.waiting.find(({ count }) => count === one.count);
    const gap = gapAt(book, one);
    if (!waiting || !gap || add(gap, change).amount !== '0' || isLargeGrowth(charter, one, add(gap, change))) break;
    const { countedBy: _, because: _grown, ...data } = waiting;
    const outcome = one.difference.amount === '0' ? 'agrees' : 'booked';
    events.push({
      type: 'CountedLotReviewed',
      data: { ...data, book: subtract(one.counted, one.difference), outcome, isOwn: true },
    });
  }
  return events;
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
    /** Compares with the books again. If newer entries have explained the difference, no second person is needed. */
    ConfirmCountedLot(_: ConfirmCountedLot, __, { actor, seconds, line: asked }: Review & { readonly line: Line }) {
      const line = compareWithBooks(asked);
      const { comparison: data, tally, dailyStock, change } = line;
      const isSeconded = seconds.includes(actor);
      if (!isSeconded && (actor !== tally.countedBy || whySecondIsNeeded(line))) throw rejections.MayNotReviewCount();
      // An offer or a trust locks the lot only temporarily, so refuse for now and leave the difference waiting.
      if (data.outcome === 'locked') assertLotUnlocked(asUnpacked(line.lot));
      if (wouldStand(data) && !fitsBooks(line))
        throw isNegative(change)
          ? whyNotInLotThen(dailyStock, tally.occurredAt, negated(change))
          : rejections.CountBeforeLot({ lot: data.lot });
      const reviewed: CountEvent = { type: 'CountedLotReviewed', data: isSeconded ? data : { ...data, isOwn: true } };
      return accept<Events[number]>(reviewed, ...bookDifference(line, isSeconded), ...closeCountsBehind(line));
    },
  },
});

export const countDismissalDecider = decider<CountEvent, null>()({
  ...stateless,
  decide: {
    DismissCountedLot(
      _: DismissCountedLot,
      __,
      { actor, seconds, waiting, isTooOld }: Review & { readonly waiting: WaitingCount; readonly isTooOld: boolean },
    ) {
      const { countedBy, because, ...comparison } = waiting;
      if (because === 'grown' && !isTooOld) throw rejections.CountStillStands();
      // Whoever reopens a count with a late entry must not end it too.
      const isOwn = actor === countedBy && because !== 'grown';
      if (!isOwn && !seconds.includes(actor)) throw rejections.MayNotReviewCount();
      return accept({ type: 'CountedLotReviewed', data: { ...comparison, outcome: 'dismissed' } });
    },
  },
});
