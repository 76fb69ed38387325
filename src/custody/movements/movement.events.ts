// Events that change a lot without changing its owner or holder. Each event balances by itself, so the books add up at
// every log position.
import type { Denial, PartyId } from '#community';
import { describeEvents, type Event, type Instant, type Quantity } from '#kernel';
import {
  lotStream,
  membersAnd,
  touchesLotStream,
  type CustodyModel,
  type Loan,
  type LotId,
} from '../lots/lot.events.ts';

/** The stream for one command that changes several lots. */
export const movementStream = (movement: string): string => `movement-${movement}`;

/** The reasons why a lot's quantity can change. */
export const CAUSES = ['intake', 'found', 'made', 'used', 'disposed', 'lost', 'taken'] as const;
export type Cause = (typeof CAUSES)[number];

export interface OnLot {
  readonly lot: LotId;
  readonly material: string;
  readonly owner: PartyId;
  readonly custodian: PartyId;
  /**
   * When it happened, if it was recorded later. Backdating does not change which protocols apply: those in force when
   * it is recorded.
   */
  readonly occurredAt?: Instant;
}

/**
 * The restrictions that material keeps when it goes into another lot, so that splitting or merging cannot evade a
 * clause.
 */
export interface InheritedRestrictions {
  /** The log position at which the custodian took the material over. Left out if that happens in the same command. */
  readonly heldSince?: number;
  readonly heldFrom: Instant;
  readonly leaveBy?: Instant;
  /** The clauses whose time limit the material has already exceeded. */
  readonly overdueBy?: readonly Denial[];
  readonly madeOf?: readonly string[];
}

/** `quantity` becomes the new lot `part`. `left` is the amount that remains in the original lot. */
export type LotSplit = Event<
  'LotSplit',
  OnLot &
    InheritedRestrictions & {
      readonly part: LotId;
      readonly quantity: Quantity;
      readonly left: Quantity;
      readonly model: CustodyModel;
      readonly location: string;
      readonly place?: string;
      /** A part of a borrowed lot is borrowed too. */
      readonly loan?: Loan;
    }
>;

/**
 * The part of a stock count's difference that a late entry explains. `position` is the log position of the count's
 * booking.
 */
export interface ExplainedDifference {
  readonly position: number;
  readonly change: Quantity;
}

/**
 * The whole lot goes into the lot `into`, which then contains `total`. The restrictions are those of both lots
 * combined.
 */
export type LotMerged = Event<
  'LotMerged',
  OnLot &
    InheritedRestrictions & {
      readonly into: LotId;
      readonly quantity: Quantity;
      readonly total: Quantity;
      readonly overdue?: true;
      readonly explains?: ExplainedDifference;
      /** Set if a lent part went back into its lot: the transfer that ended the loan. */
      readonly afterLoan?: string;
    }
>;

export interface Booking {
  readonly cause: Cause;
  /** Negative for a decrease. */
  readonly change: Quantity;
  readonly reason?: string;
  /** The recovery or disposal code, such as `R3` or `D10`. */
  readonly operation?: string;
  /** The run, count, transfer or correction that this booking belongs to. */
  readonly partOf?: { readonly kind: 'run' | 'count' | 'transfer' | 'correction'; readonly id: string };
  /** The log position of the entry that this booking corrects. The booking has the same cause as that entry. */
  readonly corrects?: number;
  /** The lot on which the corrected entry was made, if it has since been merged into this one. */
  readonly load?: LotId;
  /** The amount that really arrived, if this booking corrects a weight on arrival. */
  readonly reweighed?: { readonly transfer: string; readonly arrived: Quantity };
  /** The log positions of the handovers that passed on the wrong amount. */
  readonly passedOn?: readonly number[];
  /** The count difference that a late entry explains. For a correction, the change in the amount explained. */
  readonly explains?: ExplainedDifference;
  /**
   * Set on a loss found by a count if the lot's owner or holder is not allowed to put the material back on the books.
   */
  readonly staysOffBooks?: true;
}

/** `leaveBy` is set if an empty lot is refilled. `overdue` is set if an overdue lot is emptied. */
export type QuantityBooked = Event<
  'QuantityBooked',
  OnLot & Booking & { readonly left: Quantity; readonly leaveBy?: Instant; readonly overdue?: true }
>;

/** `holds` lists the holds that covered the lot when it was moved. */
type LotMoved = Event<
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
  QuantityBooked: { wire: 'custody.quantity-booked.v1', visibility, touches: touchesLotStream },
  LotMoved: { wire: 'custody.lot-moved.v1', visibility, touches: touchesLotStream },
  LotPacked: { wire: 'custody.lot-packed.v1', visibility, touches: touchesLotStream },
});
