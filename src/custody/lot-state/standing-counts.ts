// A count stands. Whatever is later entered for an earlier time changes the difference of the first count after it, and
// never the amount that was counted. So the books do not depend on the order in which things are typed.
import { isLargeDifference, type Charter } from '#community';
import { add, defined, isNegative, subtract, type Instant, type Quantity, type Recorded } from '#kernel';
import type { LotId } from './lot.events.ts';
import type { Booking, QuantityBooked } from './movement.events.ts';

/** A count that matched the books or was booked, or the amount with which opening stock began. */
export interface StandingCount {
  /** Left out for opening stock. */
  readonly count?: string;
  readonly position: number;
  readonly at: Instant;
  readonly owner: string;
  readonly counted: Quantity;
  /** What is booked for it so far. Negative for a loss. */
  readonly difference: Quantity;
  /** The log position of its first loss, and of its first find. Later bookings correct these. */
  readonly lost?: number;
  readonly found?: number;
  /** Set if its owner or holder may not add this material to the books. */
  readonly staysOffBooks?: true;
  /** Its difference when it was first entered, or as two people last left it. */
  readonly agreed: Quantity;
  /** Who may replace it alone. Nobody may once it has been checked, or entered by two. */
  readonly soleAuthor?: string | undefined;
  /** Set once it has gone back to waiting. Until it is confirmed, it keeps its difference and holds nothing back. */
  readonly isSetAside?: boolean;
}

export type LastCount = Required<Pick<StandingCount, 'count' | 'at' | 'counted'>>;

/**
 * The answers to whether a late-recorded load was already in its heap at the next count. `ask` means not answered yet:
 * the load is refused if the count would then have a loss.
 */
export const IN_COUNT = ['ask', 'yes', 'no'] as const;
export type InCount = (typeof IN_COUNT)[number];

/** This keeps the state small. What is older than all of them is settled at the oldest. */
const MAX_COUNTS = 120;

type Counts = readonly StandingCount[] | undefined;

/** A count that is entered again, or confirmed again, keeps its place and what is booked for it. */
export function withCount(counts: Counts = [], one: StandingCount, replaces = one.count): Counts {
  const index = counts.findIndex(({ count }) => count === replaces);
  const earlier = counts[index];
  if (!earlier) return counts.toSpliced(counts.findLastIndex(({ at }) => at <= one.at) + 1, 0, one).slice(-MAX_COUNTS);
  const { position, difference } = earlier;
  const soleAuthor = one.soleAuthor === earlier.soleAuthor ? one.soleAuthor : undefined;
  const { agreed } = one.soleAuthor === undefined ? one : earlier;
  return counts.with(index, { ...earlier, ...one, position, difference, agreed, soleAuthor, isSetAside: false });
}

export const withCountSetAside = (counts: Counts, count: string): Counts =>
  counts?.map((one) => (one.count === count ? { ...one, soleAuthor: undefined, isSetAside: true } : one));

/** Of two things at the same instant, the one that was entered first came first. */
export const firstCountAfter = (counts: Counts, at: Instant, position = Infinity): StandingCount | undefined =>
  counts?.find((one) => !one.isSetAside && (one.at > at || (one.at === at && one.position > position)));

/** A count's own first booking has no `settles`, nor has any booking from before event format 10. */
export function isBookedFor(one: StandingCount, lot: LotId, data: QuantityBooked['data']): boolean {
  const { settles, corrects, partOf } = data;
  if (settles) return settles.lot === lot && settles.position === one.position;
  if (corrects !== undefined) return corrects === one.lost || corrects === one.found;
  return data.lot === lot && partOf?.kind === 'count' && partOf.id === one.count;
}

export function withBooking(one: StandingCount, lot: LotId, { data, position }: Recorded<QuantityBooked>) {
  if (!isBookedFor(one, lot, data)) return one;
  const { cause, change, corrects, settles, staysOffBooks } = data;
  // A step of the command that is being decided has no position yet.
  const first = corrects === undefined && position !== Number.MAX_SAFE_INTEGER && { [cause]: position };
  const agreed = settles?.isSeconded ? add(one.agreed, change) : one.agreed;
  return { ...first, ...one, ...defined({ staysOffBooks }), difference: add(one.difference, change), agreed };
}

const lossIn = (difference: Quantity): Quantity =>
  isNegative(difference) ? difference : { ...difference, amount: '0' };

/** The bookings that change a difference. A large enough change turns a loss into a find, or the reverse. */
export function lostAndFound(difference: Quantity, change: Quantity) {
  const lost = subtract(lossIn(add(difference, change)), lossIn(difference));
  const both = [
    { cause: 'lost', change: lost },
    { cause: 'found', change: subtract(change, lost) },
  ] as const;
  return both.filter((one) => one.change.amount !== '0');
}

/** By how much a loss or a find grows, if a difference becomes another. */
export const growthBetween = (from: Quantity, to: Quantity): Quantity | undefined =>
  lostAndFound(from, subtract(to, from)).find(({ cause, change }) => isNegative(change) === (cause === 'lost'))?.change;

/** Also compares with what was last agreed, so that many small changes cannot add up to a large one. */
export function isLargeGrowth(charter: Charter, one: Pick<StandingCount, 'difference' | 'agreed'>, change: Quantity) {
  const growths = [one.difference, one.agreed].flatMap(
    (from) => growthBetween(from, add(one.difference, change)) ?? [],
  );
  return growths.some((growth) => isLargeDifference(charter, growth));
}

/** The bookings that change a count's difference by this much. */
export const settlementsOf = (one: StandingCount, lot: LotId, change: Quantity, isSeconded = false): Booking[] =>
  lostAndFound(one.difference, change).map((booking) => ({
    ...booking,
    settles: { lot, position: one.position, owner: one.owner, ...(isSeconded && { isSeconded }) },
    occurredAt: one.at,
    ...defined({ corrects: one[booking.cause] }),
    ...(one.count !== undefined && { partOf: { kind: 'count', id: one.count } as const }),
  }));
