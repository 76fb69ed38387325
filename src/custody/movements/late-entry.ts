// An entry that happened before a count, but is recorded after it, explains that count's difference instead of being booked twice.
// It only takes back what the count booked. Any further loss or find takes a new count, which protocols and a second person can judge.
// The exception is a load that its keeper says was counted: whatever the count has no room for was lost by then.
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

/** What a count booked on a lot. */
export interface CountDifference {
  readonly count: string;
  readonly position: number;
  readonly at: Instant;
  readonly cause: Booking['cause'];
  /** After the late entries and corrections so far. Negative for a loss. */
  readonly change: Quantity;
  readonly staysOffBooks?: true;
}

/** A count that the books agreed with, or were brought into line with. */
export interface LastCount {
  readonly count: string;
  readonly at: Instant;
  readonly counted: Quantity;
}

/** Whether a load was in its heap when that was last counted. With `ask`, a load that would override the count is refused. */
export const IN_COUNT = ['ask', 'yes', 'no'] as const;
export type InCount = (typeof IN_COUNT)[number];

/** Keeps a lot's state small, however often it is counted. */
const MOST_DIFFERENCES = 20;

type Differences = readonly CountDifference[] | undefined;

export function differencesAfter(before: Differences, { data, position, time }: Recorded<QuantityBooked>): Differences {
  const { cause, change, corrects, partOf, staysOffBooks, occurredAt: at = instantOf(time) } = data;
  if (corrects !== undefined)
    return before?.map((one) => (one.position === corrects ? { ...one, change: add(one.change, change) } : one));
  if (partOf?.kind !== 'count') return before;
  return [...(before ?? []), { count: partOf.id, position, at, cause, change, ...defined({ staysOffBooks }) }].slice(
    -MOST_DIFFERENCES,
  );
}

/** How much of a difference a change accounts for: the smaller of the two, or nothing if they point in opposite directions. */
export function overlap(difference: Quantity, change: Quantity): Quantity {
  if (isNegative(difference) !== isNegative(change)) return { ...change, amount: '0' };
  const [lower, higher] = compare(difference, change) < 0 ? [difference, change] : [change, difference];
  return isNegative(change) ? higher : lower;
}

export interface Explanation {
  readonly explains: ExplainedDifference;
  /** Takes that much of the count's booking back, if anything. */
  readonly reversal: (Booking & { readonly occurredAt: Instant }) | undefined;
}

/** For the first count since the entry happened whose difference it can explain, or could if other entries had not done so. */
export function explanationOf(
  change: Quantity,
  occurredAt: Instant | undefined,
  differences: Differences,
): Explanation | undefined {
  if (occurredAt === undefined) return undefined;
  const cause = isNegative(change) ? 'lost' : 'found';
  const since = differences?.filter(({ at }) => occurredAt < at) ?? [];
  const difference =
    since.find((one) => overlap(one.change, change).amount !== '0') ?? since.find((one) => one.cause === cause);
  if (!difference) return undefined;
  const { count: id, position, at } = difference;
  const explained = overlap(difference.change, change);
  const reversal = {
    cause,
    change: negated(explained),
    corrects: position,
    partOf: { kind: 'count', id },
    occurredAt: at,
  } as const;
  return { explains: { position, change: explained }, reversal: explained.amount === '0' ? undefined : reversal };
}
