// Stock count events: the amounts counted at a place, the amounts in the books, and the outcome of each difference.
import { describeEvents, type Event, type Instant, type Quantity } from '#kernel';
import { membersAnd, touchesLotStream } from '../lot-state/lot.events.ts';
import type { OnLot } from '../lot-state/movement.events.ts';

export const countStream = (count: string): string => `stock-count-${count}`;

export const COUNT_OUTCOMES = {
  agrees: 'the count matches the books',
  booked: 'the difference was booked as lost or found',
  waiting: 'the difference needs a second person, or does not fit the books yet',
  dismissed: 'the difference was not confirmed',
  superseded: 'another count of the lot has taken its place',
  gone: 'the lot has since been merged or handed over',
  locked: 'the lot is on offer or held in trust',
  forbidden: 'the holder may not add this material to the books',
} as const;
export type CountOutcome = keyof typeof COUNT_OUTCOMES;

export const WAITING_REASONS = {
  large: 'the difference is large',
  replaces: 'it would replace somebody else’s count, or one that was checked',
  grown: 'a late entry has made the difference much larger',
  'does-not-fit': 'the lot had not begun yet, or a later day would end with less than nothing',
} as const;
export type WaitingReason = keyof typeof WAITING_REASONS;

export interface Comparison extends OnLot {
  readonly count: string;
  readonly occurredAt: Instant;
  readonly counted: Quantity;
  /** The amount in the books at the time of the count, without its own difference, in the same unit as `counted`. */
  readonly book: Quantity;
  readonly outcome: CountOutcome;
  /** Why it waits. */
  readonly because?: WaitingReason;
  /** Id of the lot’s count for the same time, which this one replaces once it agrees or is booked. */
  readonly replaces?: string;
  /** Set if the lot’s owner or holder may not add this material to the books. */
  readonly staysOffBooks?: true;
  /** Set if a line that waited was booked without a second person, because it no longer needed one. */
  readonly isOwn?: true;
}

type PlaceCounted = Event<
  'PlaceCounted',
  {
    readonly count: string;
    readonly place: string;
    readonly location: string;
    readonly countedBy: string;
    readonly occurredAt: Instant;
  }
>;

/** `supersedes` is the id of an earlier count of that day, whose difference for this lot was still waiting. */
type LotCounted = Event<'LotCounted', Comparison & { readonly supersedes?: string }>;

export type CountEvent = PlaceCounted | LotCounted | Event<'CountedLotReviewed', Comparison>;

const visibility = ({ owner, custodian }: OnLot) => membersAnd(owner, custodian);

export const countEvents = describeEvents<CountEvent>({
  PlaceCounted: {
    wire: 'custody.place-counted.v1',
    visibility: ({ countedBy }) => ['community', { person: countedBy }],
  },
  LotCounted: { wire: 'custody.lot-counted.v1', visibility, touches: touchesLotStream },
  CountedLotReviewed: { wire: 'custody.counted-lot-reviewed.v1', visibility, touches: touchesLotStream },
});
