// Events that change a lot without changing its owner or holder. Each event balances by itself, so the books add up at
// every log position.
import type { Denial, PartyId } from '#community';
import { describeEvents, type Event, type Instant, type Quantity } from '#kernel';
import { lotStream, membersAnd, touchesLotStream, type CustodyModel, type Loan, type LotId } from './lot.events.ts';

/** The stream for one command that changes several lots. */
export const movementStream = (movement: string): string => `movement-${movement}`;

/** The reasons why a lot's quantity can change. */
export const CAUSES = ['intake', 'found', 'made', 'used', 'disposed', 'lost', 'taken'] as const;
export type Cause = (typeof CAUSES)[number];

export interface OnLot {
  readonly lot: LotId;
  readonly material: string;
  /** Id of the party that owns the lot. */
  readonly owner: PartyId;
  /** Id of the party that holds the lot. */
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
  /** When the custodian took the material over. Time limits count from then. */
  readonly heldFrom: Instant;
  /** The deadline by which the custodian must pass the material on, if a clause sets one. */
  readonly leaveBy?: Instant;
  /** The clauses whose time limit the material has already exceeded. */
  readonly overdueBy?: readonly Denial[];
  /** The materials that the lot was made from. Their restrictions apply to it too. */
  readonly madeOf?: readonly string[];
}

/** The handover that passed on too much, because its amount was mistyped. */
export interface NeverLeft {
  readonly transfer: string;
  /** The log position of the acceptance. */
  readonly acceptance: number;
  /** Id of the party that owns `lot`. */
  readonly owner: PartyId;
  /** Id of the party that holds `lot`. */
  readonly custodian: PartyId;
  /** How much really left. */
  readonly sent: Quantity;
  /** How much arrived, as corrected. Left out if the receiver weighed it, because that weight stays. */
  readonly arrived?: Quantity;
}

export type LotSplit = Event<
  'LotSplit',
  OnLot &
    InheritedRestrictions & {
      /** Id of the new lot. */
      readonly part: LotId;
      /** The amount in the new lot. */
      readonly quantity: Quantity;
      /** The amount that remains in `lot`. */
      readonly left: Quantity;
      /** The ISO 22095 chain-of-custody model. */
      readonly model: CustodyModel;
      /** Where the new lot is kept, in words. */
      readonly location: string;
      /** Id of that place, if it is a registered one. */
      readonly place?: string;
      /** A part of a borrowed lot is borrowed too. */
      readonly loan?: Loan;
      /** Set if the new lot was never handed over with `lot`. `owner` and `custodian` are then the giver's. */
      readonly neverLeft?: NeverLeft;
    }
>;

/**
 * The part of a stock count's difference that a late entry explains. `position` is the log position of the count's
 * booking.
 */
interface ExplainedDifference {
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
      /** Id of the lot that takes the material. */
      readonly into: LotId;
      /** The amount that was in `lot`. */
      readonly quantity: Quantity;
      /** The amount in `into` afterwards. */
      readonly total: Quantity;
      /** Set if `lot` was overdue. */
      readonly overdue?: true;
      /** The count difference that this entry explains, if it was recorded late. */
      readonly explains?: ExplainedDifference;
      /** Set if a lent part went back into its lot: the transfer that ended the loan. */
      readonly afterLoan?: string;
    }
>;

export interface Booking {
  /** Why the amount changed. */
  readonly cause: Cause;
  /** How much the amount changed. Negative for a decrease. */
  readonly change: Quantity;
  /** The reason, in words. */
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
  /** The count whose difference this changes, because something before it was entered, corrected or cancelled. */
  readonly settles?: {
    readonly lot: LotId;
    readonly position: number;
    /** Id of the party that owned the lot when it was counted. */
    readonly owner: PartyId;
    /** Set if two people agreed to the change. */
    readonly isSeconded?: true;
  };
  /** For a correction, the log position at which the material came into this lot. */
  readonly via?: number;
  /** When it happened, if that differs from the command's other steps. */
  readonly occurredAt?: Instant;
  /** Only before event format 10: the count difference that this late entry explains. */
  readonly explains?: ExplainedDifference;
  /** Only before event format 10: set on a count's loss that its owner or holder may not put back on the books. */
  readonly staysOffBooks?: true;
  /** Only before event format 10: set if a cancelled sale changed a count's difference. */
  readonly keepsCount?: true;
}

export type QuantityBooked = Event<
  'QuantityBooked',
  OnLot &
    Booking & {
      /** The amount in the lot afterwards. */
      readonly left: Quantity;
      /** The deadline for passing the lot on. Set only if an empty lot is refilled. */
      readonly leaveBy?: Instant;
      /** Set if an overdue lot is emptied. */
      readonly overdue?: true;
    }
>;

type LotMoved = Event<
  'LotMoved',
  OnLot & {
    /** Id of the new place. */
    readonly place: string;
    /** The new place’s name at the time. */
    readonly location: string;
    /** Ids of the holds that covered the lot when it was moved. */
    readonly holds?: readonly string[];
  }
>;

/** `container` is null when the lot is taken out again. */
export type LotPacked = Event<'LotPacked', OnLot & { readonly container: string | null }>;

/** A late entry would make a count's loss or find much larger, so that count waits for a second person again. */
export type CountReopened = Event<
  'CountReopened',
  OnLot & {
    /** The count’s id. */
    readonly count: string;
    /** When the lot was counted. */
    readonly countedAt: Instant;
    readonly counted: Quantity;
    /** The amount in the books at that time, with the late entry and without the count’s difference. */
    readonly book: Quantity;
  }
>;

export type MovementEvent = LotSplit | LotMerged | QuantityBooked | LotMoved | LotPacked | CountReopened;

const visibility = ({ owner, custodian }: OnLot) => membersAnd(owner, custodian);

export const movementEvents = describeEvents<MovementEvent>({
  LotSplit: {
    wire: 'custody.lot-split.v1',
    visibility: ({ owner, custodian, neverLeft }) =>
      membersAnd(owner, custodian, ...(neverLeft ? [neverLeft.owner, neverLeft.custodian] : [])),
    // An early split by a buyer can name the store that she took the lot from.
    placeOf: () => [],
    touches: ({ lot, part }) => [lotStream(lot), lotStream(part)],
  },
  LotMerged: {
    wire: 'custody.lot-merged.v1',
    visibility,
    touches: ({ lot, into }) => [lotStream(lot), lotStream(into)],
  },
  QuantityBooked: {
    wire: 'custody.quantity-booked.v1',
    visibility,
    internal: ['reason'],
    touches: ({ lot, settles }) => [...new Set([lot, settles?.lot ?? lot])].map(lotStream),
  },
  LotMoved: {
    wire: 'custody.lot-moved.v1',
    visibility,
    placeOf: ({ custodian }) => [custodian],
    touches: touchesLotStream,
  },
  LotPacked: { wire: 'custody.lot-packed.v1', visibility, touches: touchesLotStream },
  CountReopened: { wire: 'custody.count-reopened.v1', visibility, touches: touchesLotStream },
});
