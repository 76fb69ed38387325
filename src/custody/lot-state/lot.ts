// A lot's state, folded from its events: its quantity, owner, holder, location and open offer.
import type { Denial, PartyId } from '#community';
import {
  defined,
  ignoreUnknown,
  instantOf,
  subtract,
  type Fold,
  type Instant,
  type Quantity,
  type Recorded,
  type Role,
} from '#kernel';
import type { CountEvent } from '../counts/count.events.ts';
import { type StandingCount, withBooking, withCount, withCountSetAside } from './standing-counts.ts';
import type { MovementEvent } from './movement.events.ts';
import {
  type CustodyModel,
  type KeeperEntry,
  type Loan,
  type LotEvent,
  type LotId,
  type Passes,
  type RequestId,
  type TransferId,
} from './lot.events.ts';

export interface OfferEnds {
  readonly transfer: TransferId;
  readonly from: PartyId;
  readonly owner: PartyId;
  readonly to: PartyId;
  readonly passes: Passes;
  readonly request?: RequestId;
  readonly purpose?: string;
}

export interface OpenOffer extends OfferEnds {
  readonly expiresAt?: Instant;
  /** The person who made the offer. */
  readonly offeredBy: string;
  /** The people who have confirmed the offer. */
  readonly confirmedBy: readonly string[];
  /**
   * Set if a keeper recorded the handover. It needs no acceptance, and takes effect when a second person confirms it.
   */
  readonly entered?: KeeperEntry;
  /** When the lot left, if the offer was recorded later. */
  readonly occurredAt?: Instant;
  /** Set if the offer is to lend the lot. */
  readonly loan?: Loan;
  /** The roles that must confirm the sale of which this is a line. Until they have, no line leaves. */
  readonly saleNeeds?: readonly Role[];
  /** The command that made the offer, if a keeper recorded it. */
  readonly enteredIn?: string;
}

export type Whereabouts = Pick<HeldLot, 'location' | 'place'>;

/** A registered lot. It always has exactly one owner and one custodian. */
export interface HeldLot {
  readonly status: 'held';
  readonly lot: LotId;
  readonly material: string;
  /** Zero if the lot is empty. */
  readonly quantity: Quantity;
  readonly model: CustodyModel;
  readonly location: string;
  readonly place?: string;
  /** Set if the lot has changed hands since its location was stated, so that the location is an earlier holder's. */
  readonly hasFormerLocation?: true;
  readonly container?: string;
  /** The holds that were active when the lot was last moved. They still cover it at its new place. */
  readonly movedUnder?: readonly string[];
  /** The lot that this one was merged into. */
  readonly mergedInto?: LotId;
  /** The materials that the lot was made from. Their restrictions apply to it too. */
  readonly madeOf?: readonly string[];
  readonly owner: PartyId;
  readonly custodian: PartyId;
  /** The log position at which the custodian took the lot over. */
  readonly heldSince: number;
  /** The time at which the custodian took the lot over. */
  readonly heldFrom: Instant;
  /** The clauses whose time limit the lot has exceeded. */
  readonly overdue?: readonly Denial[];
  readonly offer?: OpenOffer;
  readonly loan?: Loan;
  /** Where the lot lay when it was last lent. */
  readonly lentFrom?: Whereabouts;
  /** The last offer that lapsed because a protocol came into force. */
  readonly forbidden?: OpenOffer;
  /**
   * Set while the community holds the lot in trust. `ended` is true if the person has left rather than being suspended.
   */
  readonly trust?: { readonly for: PartyId; readonly ended: boolean };
  /** The requests that were fulfilled by accepting an offer of this lot. */
  readonly met: readonly RequestId[];
  /** The acceptance time of each transfer that was reserved against a quota, ration or share. */
  readonly drawn?: Readonly<Record<TransferId, Instant>>;
  /** Its counts, in the order in which they happened. */
  readonly counts?: readonly StandingCount[] | undefined;
  /** Set if the lot began as opening stock. */
  readonly opening?: StandingCount;
  /** Set once another lot has gone into it, or a part has come off it. */
  readonly isHeap?: true;
}

export type Lot = { readonly status: 'absent' } | HeldLot;

export type AnyLotEvent = LotEvent | MovementEvent;

export const isEmpty = ({ quantity }: HeldLot): boolean => quantity.amount === '0';

export const lotFold: Fold<AnyLotEvent, Lot> = {
  name: 'lot',
  initial: { status: 'absent' },
  evolve: evolveLot,
};

/** The count events that also appear in a lot's stream. */
type LotCountEvent = Exclude<CountEvent, { type: 'PlaceCounted' }>;

function applyStockCount(lot: Lot, { type, data, position, actor }: Recorded<LotCountEvent>): Lot {
  if (type !== 'LotCounted' && type !== 'CountedLotReviewed') return ignoreUnknown(lot, type);
  const { count, outcome, occurredAt: at, counted, book, owner, replaces, isOwn, staysOffBooks } = data;
  if (lot.status === 'absent' || lot.lot !== data.lot || (outcome !== 'agrees' && outcome !== 'booked')) return lot;
  const amounts = { counted, difference: { ...counted, amount: '0' }, agreed: subtract(counted, book) };
  const soleAuthor = type === 'LotCounted' || isOwn ? actor : undefined;
  return {
    ...lot,
    counts: withCount(
      lot.counts,
      { count, position, at, owner, ...amounts, soleAuthor, ...defined({ staysOffBooks }) },
      replaces,
    ),
  };
}

/** A count's difference can be changed on another lot, such as the heap that the counted one has gone into. */
function applyToCounts(lot: HeldLot, event: Recorded<AnyLotEvent>): HeldLot {
  if (event.type !== 'QuantityBooked' || !(lot.counts ?? lot.opening)) return lot;
  const counts = lot.counts?.map((one) => withBooking(one, lot.lot, event));
  return { ...lot, ...defined({ counts, opening: lot.opening && withBooking(lot.opening, lot.lot, event) }) };
}

export function evolveLot(lot: Lot, event: Recorded<AnyLotEvent | LotCountEvent>): Lot {
  if (event.type === 'LotCounted' || event.type === 'CountedLotReviewed') return applyStockCount(lot, event);
  if (lot.status === 'absent') return lotCreatedBy(event) ?? lot;
  if (event.type === 'LotMerged' && event.data.into === lot.lot) {
    const { total, heldSince = event.position, heldFrom, madeOf, overdueBy } = event.data;
    const { madeOf: _, ...heap } = lot;
    return { ...heap, isHeap: true, quantity: total, heldSince, heldFrom, ...defined({ madeOf, overdue: overdueBy }) };
  }
  // This stream can contain events about other lots, such as a part that was split off.
  return applyToCounts(event.data.lot === lot.lot ? applyMovementEvent(lot, event) : lot, event);
}

function lotCreatedBy(event: Recorded<AnyLotEvent>): HeldLot | undefined {
  if (event.type !== 'LotRegistered' && event.type !== 'LotSplit') return undefined;
  const { material, quantity, owner, custodian, model, location, place, madeOf } = event.data;
  const held = {
    status: 'held',
    material,
    quantity,
    owner,
    custodian,
    model,
    location,
    ...defined({ place, madeOf }),
    met: [],
  } as const;
  if (event.type === 'LotRegistered') {
    const { lot, cause, occurredAt: at = instantOf(event.time) } = event.data;
    const { position } = event;
    const amounts = { counted: quantity, difference: quantity, agreed: quantity };
    const opening = cause === 'found' ? { position, at, owner, ...amounts, found: position } : undefined;
    return { ...held, lot, heldSince: event.position, heldFrom: instantOf(event.time), ...defined({ opening }) };
  }
  const { part, heldSince = event.position, heldFrom, overdueBy, loan } = event.data;
  return { ...held, lot: part, heldSince, heldFrom, ...defined({ overdue: overdueBy, loan }) };
}

/** Sets the quantity. A lot that becomes empty stops being overdue. */
function withQuantity(lot: HeldLot, quantity: Quantity): HeldLot {
  const { overdue: _, ...inTime } = lot;
  return { ...(quantity.amount === '0' ? inTime : lot), quantity };
}

function applyMovementEvent(lot: HeldLot, event: Recorded<AnyLotEvent>): HeldLot {
  switch (event.type) {
    case 'LotSplit':
      return { ...withQuantity(lot, event.data.left), isHeap: true };
    case 'QuantityBooked':
      return withQuantity(lot, event.data.left);
    case 'LotMerged':
      return { ...withQuantity(lot, { ...lot.quantity, amount: '0' }), mergedInto: event.data.into };
    case 'LotMoved': {
      const { place, location, holds } = event.data;
      const { movedUnder: _, hasFormerLocation: _former, ...free } = lot;
      return { ...free, place, location, ...defined({ movedUnder: holds }) };
    }
    case 'CountReopened':
      return { ...lot, counts: withCountSetAside(lot.counts, event.data.count) };
    case 'LotPacked': {
      const { container: _, ...loose } = lot;
      return event.data.container === null ? loose : { ...loose, container: event.data.container };
    }
    default:
      return applyTransferEvent(lot, event);
  }
}

function applyTransferEvent(lot: HeldLot, event: Recorded<LotEvent>): HeldLot {
  switch (event.type) {
    case 'CustodyOffered': {
      const { transfer, from, owner, to, passes } = event.data;
      const { request, purpose, expiresAt, entered, occurredAt, loan, saleNeeds } = event.data;
      const enteredIn = entered && event.commandId;
      const terms = defined({ request, purpose, expiresAt, entered, enteredIn, occurredAt, loan, saleNeeds });
      return {
        ...lot,
        offer: { transfer, from, owner, to, passes, ...terms, offeredBy: event.actor, confirmedBy: [] },
      };
    }
    case 'TransferConfirmed': {
      const { offer } = lot;
      return offer ? { ...lot, offer: { ...offer, confirmedBy: [...offer.confirmedBy, event.data.by] } } : lot;
    }
    case 'OfferAccepted': {
      const { to, passes, request, transfer, reserved, location, place, loan } = event.data;
      const {
        offer,
        trust: _over,
        overdue: _late,
        movedUnder: _free,
        loan: _,
        place: before,
        hasFormerLocation,
        ...held
      } = lot;
      const keepsFormerLocation = location === undefined && (hasFormerLocation || to !== held.custodian);
      const lentFrom = offer?.loan && { location: lot.location, ...defined({ place: before }) };
      return {
        ...held,
        ...defined({ location, place: location === undefined ? before : place, loan, lentFrom }),
        ...(keepsFormerLocation && { hasFormerLocation: true }),
        ...(reserved ? { drawn: { ...held.drawn, [transfer]: instantOf(event.time) } } : {}),
        ...(to === held.custodian ? {} : { custodian: to, heldSince: event.position, heldFrom: instantOf(event.time) }),
        owner: passes === 'ownership-and-custody' ? to : held.owner,
        met: request === undefined ? held.met : [...held.met, request],
      };
    }
    case 'TransferCancelled': {
      const { from: custodian, owner, location, place, heldSince, heldFrom } = event.data;
      const { overdue: _late, movedUnder: _free, place: _theirs, hasFormerLocation: _former, ...held } = lot;
      return { ...held, custodian, owner, location, ...defined({ place }), heldSince, heldFrom };
    }
    case 'LoanExtended': {
      const { offer, loan } = lot;
      const { returnBy } = event.data;
      if (offer?.loan) return { ...lot, offer: { ...offer, loan: { ...offer.loan, returnBy } } };
      return loan ? { ...lot, loan: { ...loan, returnBy } } : lot;
    }
    case 'OfferDeclined':
    case 'OfferWithdrawn': {
      const { offer: _settled, ...held } = lot;
      return held;
    }
    case 'OfferLapsed': {
      const { offer, ...held } = lot;
      return event.data.because && offer ? { ...held, forbidden: offer } : held;
    }
    default:
      return applyTrustOrStayEvent(lot, event);
  }
}

/** Makes a loan due to another lender. It ends if that lender is the borrower. */
function withLender(before: HeldLot, loan: Loan, lender: PartyId): HeldLot {
  const { loan: _, lentFrom: _theirs, ...lot } = before;
  return (lot.trust?.for ?? lot.custodian) === lender ? lot : { ...lot, loan: { ...loan, lender } };
}

type TrustOrStayEvent = Exclude<
  LotEvent,
  {
    type:
      | 'CustodyOffered'
      | 'TransferConfirmed'
      | 'LoanExtended'
      | 'OfferAccepted'
      | 'TransferCancelled'
      | 'OfferDeclined'
      | 'OfferWithdrawn'
      | 'OfferLapsed';
  }
>;

function applyTrustOrStayEvent(lot: HeldLot, event: Recorded<TrustOrStayEvent>): HeldLot {
  switch (event.type) {
    case 'CustodyEntrusted': {
      const { overdue: _, ...held } = lot;
      return {
        ...held,
        custodian: event.data.community,
        heldSince: event.position,
        heldFrom: instantOf(event.time),
        trust: { for: event.data.person, ended: event.data.because === 'ended' },
      };
    }
    case 'CustodyReturned': {
      const { trust: _, overdue: _handedOver, ...held } = lot;
      return { ...held, custodian: event.data.person, heldSince: event.position, heldFrom: instantOf(event.time) };
    }
    case 'OwnershipGivenUp': {
      const { person, community } = event.data;
      const { trust, ...held } = lot.loan?.lender === person ? withLender(lot, lot.loan, community) : lot;
      return { ...held, owner: community, ...(trust === undefined || trust.for === person ? {} : { trust }) };
    }
    case 'StayJudged': {
      const { overdue: _, ...held } = lot;
      return event.data.clauses.length > 0 ? { ...held, overdue: event.data.clauses } : held;
    }
    case 'LotRegistered':
    case 'TrustSettled':
    case 'BreachRecorded':
    case 'BreachCorrected':
    case 'WeightStated':
      return lot;
    default:
      return ignoreUnknown(lot, event);
  }
}
