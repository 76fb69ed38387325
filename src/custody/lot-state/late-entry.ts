// Handles late entries: things that happened before a stock count but were recorded after it. The count has already
// booked such an amount as lost or found. So the late entry reverses that booking, and the amount is not booked twice.
// A late entry reverses at most what the count booked. Any further loss or find needs a new count, which the protocols
// and a second person can check.
// The exception is a load that the keeper says was included in the count. Any part of it that the count did not find is
// booked as lost.
import {
  add,
  compare,
  defined,
  instantOf,
  isNegative,
  negated,
  type Instant,
  type Quantity,
  type Recorded,
} from '#kernel';
import type { Booking, ExplainedDifference, QuantityBooked } from './movement.events.ts';

/** The difference that a stock count booked on a lot. */
export interface CountDifference {
  readonly count: string;
  readonly position: number;
  readonly at: Instant;
  readonly cause: Booking['cause'];
  /** The difference that remains after late entries and corrections. Negative for a loss. */
  readonly change: Quantity;
  readonly staysOffBooks?: true;
  /** The part of `change` that cancelled sales account for. It is negative or zero. */
  readonly ofCancelled?: Quantity;
}

/** A count that either matched the books or was booked. */
export interface LastCount {
  readonly count: string;
  readonly at: Instant;
  readonly counted: Quantity;
}

/** What was measured when a lot entered the books. Like a count's find, it can consist of loads that are entered later. */
export interface OpeningStock extends Pick<CountDifference, 'position' | 'at' | 'change'>, Pick<LastCount, 'counted'> {}

export const updateOpeningStock = (opening: OpeningStock, { corrects, change }: Booking): OpeningStock =>
  corrects === opening.position ? { ...opening, change: add(opening.change, change) } : opening;

/**
 * The answers to whether a late-recorded load was already in its heap at the last count. `ask` means not answered yet:
 * the load is refused if it would change the counted amount.
 */
export const IN_COUNT = ['ask', 'yes', 'no'] as const;
export type InCount = (typeof IN_COUNT)[number];

/** How many count differences to keep per lot. This keeps the state small, however often the lot is counted. */
const MAX_DIFFERENCES = 20;

type Differences = readonly CountDifference[] | undefined;

export function updateCountDifferences(
  before: Differences,
  { data, position, time }: Recorded<QuantityBooked>,
): Differences {
  const { cause, change, corrects, partOf, staysOffBooks, keepsCount, occurredAt: at = instantOf(time) } = data;
  const correct = (one: CountDifference): CountDifference => ({
    ...one,
    change: add(one.change, change),
    ...(keepsCount && { ofCancelled: one.ofCancelled ? add(one.ofCancelled, change) : change }),
  });
  if (corrects !== undefined) return before?.map((one) => (one.position === corrects ? correct(one) : one));
  if (partOf?.kind !== 'count') return before;
  return [
    ...(before ?? []),
    { count: partOf.id, position, at, cause, change, ...defined({ staysOffBooks, ofCancelled: keepsCount && change }) },
  ].slice(-MAX_DIFFERENCES);
}

/** How much of a difference a change explains: the smaller of the two, or zero if their signs differ. */
export function explainedPartOf(difference: Quantity, change: Quantity): Quantity {
  if (isNegative(difference) !== isNegative(change)) return { ...change, amount: '0' };
  const [lower, higher] = compare(difference, change) < 0 ? [difference, change] : [change, difference];
  return isNegative(change) ? higher : lower;
}

export interface Explanation {
  readonly explains: ExplainedDifference;
  /** The booking that reverses the explained part of the count's difference, unless that part is zero. */
  readonly reversal: (Booking & { readonly occurredAt: Instant }) | undefined;
}

/**
 * Finds the stock count whose difference a late entry explains: the first count after the entry with an unexplained
 * difference of the same sign. If there is none, uses the first such count that other entries have already fully
 * explained.
 */
export function explainCountDifference(
  change: Quantity,
  occurredAt: Instant | undefined,
  differences: Differences,
): Explanation | undefined {
  if (occurredAt === undefined) return undefined;
  const cause = isNegative(change) ? 'lost' : 'found';
  const since = differences?.filter(({ at }) => occurredAt < at) ?? [];
  const difference =
    since.find((one) => explainedPartOf(one.change, change).amount !== '0') ?? since.find((one) => one.cause === cause);
  if (!difference) return undefined;
  const { count: id, position, at } = difference;
  const explained = explainedPartOf(difference.change, change);
  const reversal = {
    cause,
    change: negated(explained),
    corrects: position,
    partOf: { kind: 'count', id },
    occurredAt: at,
  } as const;
  return { explains: { position, change: explained }, reversal: explained.amount === '0' ? undefined : reversal };
}

/** If a cancelled sale is entered again, these bookings give back what its cancellation took off the counted heap. */
export function restoreCancelled(amount: Quantity, occurredAt: Instant | undefined, differences: Differences = []) {
  let rest = amount;
  return differences.toReversed().flatMap(({ count: id, position, at, cause, ofCancelled }): Booking[] => {
    if (!ofCancelled || occurredAt === undefined || occurredAt >= at) return [];
    const change = explainedPartOf(negated(ofCancelled), rest);
    rest = add(rest, negated(change));
    const booking = { cause, change, corrects: position, partOf: { kind: 'count', id }, occurredAt: at } as const;
    return change.amount === '0' ? [] : [{ ...booking, keepsCount: true }];
  });
}

/** A load that was part of the opening stock takes its place, as far as any of that is left to explain. */
export function explainOpeningStock(load: Quantity, { position, at, change: rest }: OpeningStock): Explanation {
  const explained = explainedPartOf(rest, load);
  const reversal = { cause: 'found', change: negated(explained), corrects: position, occurredAt: at } as const;
  return { explains: { position, change: explained }, reversal: explained.amount === '0' ? undefined : reversal };
}
