// Stock count events: the amounts counted at a place, the amounts in the books, and the outcome of each difference.
import { describeEvents, type Event, type Instant, type Quantity } from '#kernel';
import { membersAnd, touchesLotStream } from '../lot-state/lot.events.ts';
import type { OnLot } from '../lot-state/movement.events.ts';

export const countStream = (count: string): string => `stock-count-${count}`;

export const COUNT_OUTCOMES = {
  agrees: 'the count matches the books',
  booked: 'the difference was booked as lost or found',
  waiting: 'the difference is large and needs a second person',
  dismissed: 'the difference was not confirmed',
  superseded: 'there is a more recent count of the lot',
  gone: 'the lot has since been merged or handed over, or too little of it is left',
  locked: 'the lot is on offer or held in trust',
  forbidden: 'the holder may not add this material to the books',
} as const;
export type CountOutcome = keyof typeof COUNT_OUTCOMES;

export interface Comparison extends OnLot {
  readonly count: string;
  readonly occurredAt: Instant;
  readonly counted: Quantity;
  /** The amount in the books at the time of the count, in the same unit as `counted`. */
  readonly book: Quantity;
  readonly outcome: CountOutcome;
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

/** `supersedes` is the id of an earlier count whose difference for this lot was still waiting for confirmation. */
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
