// What happens to material while it stays in the same hands. Every event balances by itself, so the books add up at each position of the log.
import type { Denial, PartyId } from '#community';
import { describeEvents, type Event, type Instant, type Quantity } from '#kernel';
import { lotStream, membersAnd, touches, type CustodyModel, type LotId } from '../lots/lot.events.ts';

/** The stream of one act over several lots. */
export const movementStream = (movement: string): string => `movement-${movement}`;

/** Why there is more of a lot, or less. */
export const CAUSES = ['intake', 'found', 'made', 'used', 'disposed', 'lost', 'taken'] as const;
export type Cause = (typeof CAUSES)[number];

export interface OnLot {
  readonly lot: LotId;
  readonly material: string;
  readonly owner: PartyId;
  readonly custodian: PartyId;
  /** When it happened, if that was before it was written down. Protocols apply by the log position alone. */
  readonly occurredAt?: Instant;
}

/** What material takes along into another lot, so that no clause is shaken off by splitting or merging. */
export interface Carried {
  /** Position and time from which the custodian has had it; no position if that is from this very act. */
  readonly heldSince?: number;
  readonly heldFrom: Instant;
  readonly leaveBy?: Instant;
  /** Clauses by which it is overdue already. */
  readonly overdueBy?: readonly Denial[];
  readonly madeOf?: readonly string[];
}

/** `quantity` leaves the lot as the new lot `part`, and `left` stays. */
export type LotSplit = Event<
  'LotSplit',
  OnLot &
    Carried & {
      readonly part: LotId;
      readonly quantity: Quantity;
      readonly left: Quantity;
      readonly model: CustodyModel;
      readonly location: string;
      readonly place?: string;
    }
>;

/** The booking of a count that a late entry explains, and how much of it. */
export interface ExplainedDifference {
  readonly position: number;
  readonly change: Quantity;
}

/** All of the lot goes into another one, which then has `total`. What is carried is that of both together. */
export type LotMerged = Event<
  'LotMerged',
  OnLot &
    Carried & {
      readonly into: LotId;
      readonly quantity: Quantity;
      readonly total: Quantity;
      readonly overdue?: true;
      readonly explains?: ExplainedDifference;
    }
>;

export interface Booking {
  readonly cause: Cause;
  /** Negative when there is less afterwards. */
  readonly change: Quantity;
  readonly reason?: string;
  /** Recovery or disposal operation: `R3`, `D10`. */
  readonly operation?: string;
  /** The run, count, transfer or correction that it is part of. */
  readonly partOf?: { readonly kind: 'run' | 'count' | 'transfer' | 'correction'; readonly id: string };
  /** Position of the entry that it corrects, whose cause it has. */
  readonly corrects?: number;
  /** The load whose entry it corrects, when that has gone into this lot since. */
  readonly load?: LotId;
  /** When it corrects a weight on arrival: what really arrived. */
  readonly reweighed?: { readonly transfer: string; readonly arrived: Quantity };
  /** Positions of the handovers that passed on the amount it corrects. */
  readonly passedOn?: readonly number[];
  /** On a correction: how much more or less is explained. */
  readonly explains?: ExplainedDifference;
  /** On a count's loss: the lot's owner or holder may not bring the material back onto the books. */
  readonly staysOffBooks?: true;
}

/** `leaveBy`: an empty lot has material again. `overdue`: an overdue lot is empty now. */
export type QuantityBooked = Event<
  'QuantityBooked',
  OnLot & Booking & { readonly left: Quantity; readonly leaveBy?: Instant; readonly overdue?: true }
>;

/** `holds`: those on the lot when it was moved. */
export type LotMoved = Event<
  'LotMoved',
  OnLot & { readonly place: string; readonly location: string; readonly holds?: readonly string[] }
>;

/** `container` is null when the lot is taken out again. */
export type LotPacked = Event<'LotPacked', OnLot & { readonly container: string | null }>;

export type MovementEvent = LotSplit | LotMerged | QuantityBooked | LotMoved | LotPacked;

const visibility = ({ owner, custodian }: OnLot) => membersAnd(owner, custodian);

export const movementEvents = describeEvents<MovementEvent>({
  LotSplit: { wire: 'custody.lot-split.v1', visibility, touches: ({ lot, part }) => [lotStream(lot), lotStream(part)] },
  LotMerged: {
    wire: 'custody.lot-merged.v1',
    visibility,
    touches: ({ lot, into }) => [lotStream(lot), lotStream(into)],
  },
  QuantityBooked: { wire: 'custody.quantity-booked.v1', visibility, touches },
  LotMoved: { wire: 'custody.lot-moved.v1', visibility, touches },
  LotPacked: { wire: 'custody.lot-packed.v1', visibility, touches },
});
