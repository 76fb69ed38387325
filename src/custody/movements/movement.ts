// A movement collects one command's steps on any number of lots, to be appended atomically. Each step sees the result
// of the previous ones, and throws a rejection if it is impossible. No step changes a lot's owner or holder.
import { findDwellDeadline, isKnownParty, type Charter, type Membership } from '#community';
import {
  add,
  compare,
  defined,
  dimensionOf,
  instantOf,
  isNegative,
  isPositive,
  msOf,
  negated,
  quantity,
  Rejection,
  subtract,
  type Act,
  type Instant,
  type Quantity,
} from '#kernel';
import { activeHoldsOnLot, rejectionIfOnHold } from '../holds/on-hold.ts';
import { isOutside, type Holder } from '../lot-state/holder.ts';
import { lotStream, type LotId } from '../lot-state/lot.events.ts';
import {
  evolveLot,
  isEmpty,
  lotFold,
  type AnyLotEvent,
  type HeldLot,
  type Lot,
  type Whereabouts,
} from '../lot-state/lot.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import { evolveDailyStock, whyNotInLotThen, type DailyStock, type DailyStocks } from './daily-stock.ts';
import {
  explainCountDifference,
  explainOpeningStock,
  type InCount,
  type LastCount,
  type OpeningStock,
  restoreCancelled,
} from '../lot-state/late-entry.ts';
import type { Booking, InheritedRestrictions, OnLot } from '../lot-state/movement.events.ts';
import { placeFieldsOf, type Place } from './place.ts';
import { movementRejections as rejections } from './rejections.ts';

/** The most lots in one command. More would block other commands for too long. */
export const MAX_LOTS = 200;

/** How far ahead a phone's clock may be, in milliseconds. */
const CLOCK_SLACK = 5 * 60_000;

/**
 * Turns a time that somebody entered into an event's `occurredAt` field, capped at the current time.
 * @throws Rejection NotHappenedYet
 */
export function occurredAtField(stated: string | undefined, now: Instant): { readonly occurredAt?: Instant } {
  if (stated === undefined) return {};
  if (msOf(stated) > msOf(now) + CLOCK_SLACK) throw rejections.NotHappenedYet({ occurredAt: stated });
  return { occurredAt: instantOf(Math.min(msOf(stated), msOf(now))) };
}

function assertWholePieces({ amount, unit }: Quantity): void {
  if (dimensionOf(unit) === 'count' && amount.includes('.')) throw custodyRejections.PiecesAreWhole();
}

/**
 * Normalises an amount that somebody entered, and checks that it is positive.
 * @throws Rejection NothingThere, PiecesAreWhole
 */
export function requireValidQuantity(stated: Quantity): Quantity {
  const plain = quantity(stated.amount, stated.unit);
  if (!isPositive(plain)) throw custodyRejections.NothingThere();
  assertWholePieces(plain);
  return plain;
}

const mergeKeyOf = (lot: HeldLot): string =>
  [lot.material, lot.owner, lot.custodian, lot.model, dimensionOf(lot.quantity.unit)].join();

export const lotsMix = (lot: HeldLot, heap: HeldLot): boolean =>
  lot.lot !== heap.lot &&
  mergeKeyOf(lot) === mergeKeyOf(heap) &&
  lot.model !== 'identity-preserved' &&
  lot.trust?.for === heap.trust?.for;

function lotsChangedBy({ type, data }: AnyLotEvent): readonly LotId[] {
  if (type === 'LotSplit') return [data.lot, data.part];
  return type === 'LotMerged' ? [data.lot, data.into] : [data.lot];
}

/** A lot on hold can only be moved or counted. */
const isAllowedOnHold = ({ type, data }: AnyLotEvent): boolean =>
  type === 'LotMoved' || (type === 'QuantityBooked' && data.partOf?.kind === 'count');

/** How much a step takes out of its lot. Undefined if it takes nothing, or only reverses a count's find. */
function amountTakenBy({ type, data }: AnyLotEvent): Quantity | undefined {
  if (type === 'LotSplit' || type === 'LotMerged') return data.quantity;
  const takes = type === 'QuantityBooked' && isNegative(data.change) && data.corrects === undefined;
  return takes ? negated(data.change) : undefined;
}

interface MovementAct extends Act {
  readonly charter: Charter;
  readonly membership: Membership;
  /** Needed for the lots that a backdated movement takes from. */
  readonly dailyStocks?: DailyStocks;
  /** Needed for the custodians of the lots that are split. */
  readonly holders?: ReadonlyMap<string, Holder>;
}

/** Where a part of a lot is. An outside party reads its own splits, so they must not name the store that it took the lot from. */
function locatePart({ location, place, hasFormerLocation }: HeldLot, custodian: Holder | undefined): Whereabouts {
  const party = custodian && isOutside(custodian) && 'party' in custodian ? custodian.party : undefined;
  if (hasFormerLocation && party && isKnownParty(party)) return { location: party.name };
  return { location, ...defined({ place }) };
}

export class Movement {
  readonly events: AnyLotEvent[] = [];
  private readonly lots = new Map<LotId, Lot>();
  private readonly dailyStocks: Map<LotId, DailyStock>;
  private readonly act: MovementAct;
  private readonly when: { readonly occurredAt?: Instant };

  /**
   * @param lots Every lot that the movement changes. The handler must load new lots too, so that the append is guarded
   * on their streams.
   */
  constructor(act: MovementAct, lots: readonly Lot[], occurredAt?: string) {
    this.act = act;
    this.dailyStocks = new Map(act.dailyStocks);
    this.when = occurredAtField(occurredAt, act.now);
    for (const lot of lots) if (lot.status === 'held') this.lots.set(lot.lot, lot);
  }

  /** The lot's state after the steps so far. */
  lot(id: LotId): HeldLot {
    const lot = this.lots.get(id);
    if (lot?.status !== 'held') throw custodyRejections.NoSuchLot({ lot: id });
    return lot;
  }

  /** Checks that a backdated movement can take this much from a lot. Steps check themselves; a handover calls this. */
  assertInLotThen(id: LotId, amount = this.lot(id).quantity): void {
    const stock = this.dailyStocks.get(id);
    const { occurredAt } = this.when;
    const rejection = stock && occurredAt && whyNotInLotThen(stock, occurredAt, amount, this.act.dailyStocks?.get(id));
    if (rejection) throw rejection;
  }

  /** Splits `amount` off a lot into the new lot `part`. Something must remain in the original lot. */
  split(id: LotId, part: LotId, amount: Quantity): void {
    if (this.takeOut(id, part, amount).lot === id) throw rejections.NothingWouldStay({ lot: id });
  }

  /** Whether anything would stay in the lot if this amount were taken out. */
  hasMoreThan(id: LotId, amount: Quantity): boolean {
    const reversed = this.listReversalsForSplit(id, amount).map(({ change }) => change);
    return compare(reversed.reduce(add, this.lot(id).quantity), amount) > 0;
  }

  /** Returns a lot with exactly this amount: a newly split part, or the lot itself if the amount is all of it. */
  takeOut(id: LotId, part: LotId, amount: Quantity): HeldLot {
    for (const reversal of this.listReversalsForSplit(id, amount)) this.addBooking(id, reversal);
    const lot = this.requireNonEmptyLot(id);
    const order = compare(amount, lot.quantity);
    if (order > 0) throw rejections.NotEnoughInLot({ lot: id, quantity: lot.quantity });
    if (order === 0) return lot;
    if (!isPositive(amount)) throw custodyRejections.NothingThere();
    assertWholePieces(amount);
    const { model } = lot;
    // A lender who keeps the lot in trust has not borrowed what it splits off.
    const loan = lot.loan?.lender === lot.custodian ? undefined : lot.loan;
    const parted = {
      part,
      quantity: amount,
      left: subtract(lot.quantity, amount),
      model,
      ...locatePart(lot, this.act.holders?.get(lot.custodian)),
      ...defined({ loan }),
    };
    this.add({ type: 'LotSplit', data: { ...this.lotFields(lot), ...this.inheritedRestrictions(lot), ...parted } });
    return this.lot(part);
  }

  /** Merges a lot into the heap `into`, which keeps its id. The heap may be empty, so that its label can be reused. */
  merge(id: LotId, into: LotId, inCount?: InCount): void {
    const lot = this.requireNonEmptyLot(id);
    const heap = this.requireUnmergedLot(into);
    if (lot.loan ?? heap.loan) throw custodyRejections.LotIsOnLoan({ lot: lot.loan ? id : into });
    if (!lotsMix(lot, heap)) throw rejections.LotsDoNotMix({ lot: id, into });
    const carried = isEmpty(heap) ? this.inheritedRestrictions(lot) : this.inheritedRestrictions(lot, heap);
    const merged = {
      into,
      quantity: lot.quantity,
      total: add(heap.quantity, lot.quantity),
      ...(lot.overdue ? { overdue: true as const } : {}),
    };
    const missed = this.laterCountOf(heap);
    const ofCount =
      missed && inCount === 'no'
        ? undefined
        : explainCountDifference(lot.quantity, this.when.occurredAt, heap.differences);
    // A later count is asked about first, and a surplus that it found is explained first.
    const opening = ofCount?.reversal || (missed && inCount === 'ask') ? undefined : this.laterOpeningOf(heap, inCount);
    const late = opening ? explainOpeningStock(lot.quantity, opening) : ofCount;
    this.add({
      type: 'LotMerged',
      data: { ...this.lotFields(lot), ...carried, ...merged, ...defined({ explains: late?.explains }) },
    });
    if (late?.reversal) this.addBooking(into, late.reversal);
    const excess = subtract(this.lot(into).quantity, heap.quantity);
    const measured = missed ?? opening;
    if (!measured || !isPositive(excess)) return;
    const { at: occurredAt, counted } = measured;
    if (inCount === 'ask')
      throw rejections.LoadBeforeCount({ lot: into, count: missed?.count, countedAt: occurredAt, counted });
    const partOf = missed && ({ kind: 'count', id: missed.count } as const);
    const loss = { cause: 'lost', change: negated(excess), ...defined({ partOf }), occurredAt } as const;
    if (inCount === 'yes') this.addBooking(into, loss);
  }

  /** Merges a lot, or books on it, without looking for a count's difference that this explains. */
  keepCount(id: LotId, into: LotId, bookings: readonly (Booking & { readonly occurredAt: Instant })[]): void {
    if (id !== into) this.merge(id, into, 'no');
    for (const one of bookings) if (one.change.amount !== '0') this.addBooking(into, { ...one, keepsCount: true });
  }

  /** Books an increase or decrease. The caller must check whether the protocols allow an increase. */
  book(id: LotId, booking: Booking): void {
    const { change, partOf } = booking;
    const isMeasurement = partOf?.kind === 'count' || partOf?.kind === 'transfer';
    const late = isMeasurement
      ? undefined
      : explainCountDifference(change, this.when.occurredAt, this.lot(id).differences);
    const bookings = late ? [{ ...booking, explains: late.explains }, late.reversal] : [booking];
    // Book additions first, so that the lot's amount never drops below zero.
    for (const one of isNegative(change) ? bookings.toReversed() : bookings) if (one) this.addBooking(id, one);
  }

  move(id: LotId, place: Place): void {
    const lot = this.requireNonEmptyLot(id);
    const holds = activeHoldsOnLot(lot, this.act).map(({ hold }) => hold);
    this.add({
      type: 'LotMoved',
      data: { ...this.lotFields(lot), ...placeFieldsOf(place), ...(holds.length > 0 && { holds }) },
    });
  }

  /** Packs a lot into a container, or unpacks it if `container` is null. */
  pack(id: LotId, container: string | null): void {
    this.add({ type: 'LotPacked', data: { ...this.lotFields(this.requireNonEmptyLot(id)), container } });
  }

  /** Unpacks a lot that a count found to be missing. Unlike other unpacking, this is allowed during a hold. */
  unpackMissing(id: LotId): void {
    this.apply({ type: 'LotPacked', data: { ...this.lotFields(this.requireNonEmptyLot(id)), container: null } });
  }

  /** Adds a step that was decided elsewhere, such as an intake, offer or acceptance. Throws if given a rejection. */
  add(event: AnyLotEvent | Rejection): void {
    if (event instanceof Rejection) throw event;
    for (const id of isAllowedOnHold(event) ? [] : lotsChangedBy(event)) {
      const lot = this.lots.get(id);
      const onHold = lot?.status === 'held' && rejectionIfOnHold(lot, this.act);
      if (onHold) throw onHold;
    }
    const taken = amountTakenBy(event);
    if (taken) this.assertInLotThen(event.data.lot, taken);
    this.apply(event);
  }

  private apply(event: AnyLotEvent): void {
    const { actor, commandId, now } = this.act;
    for (const id of lotsChangedBy(event)) {
      // The event has no log position yet, so give it one after all the real ones.
      const place = {
        position: Number.MAX_SAFE_INTEGER,
        stream: lotStream(id),
        revision: 0,
        time: msOf(now),
        actor,
        commandId,
      };
      const recorded = { ...event, ...place };
      const stock = this.dailyStocks.get(id);
      this.lots.set(id, evolveLot(this.lots.get(id) ?? lotFold.initial, recorded));
      if (stock) this.dailyStocks.set(id, evolveDailyStock(stock, recorded));
    }
    this.events.push(event);
  }

  /** The lot's last count, if this movement happened before that count. */
  private laterCountOf({ lastCount }: HeldLot): LastCount | undefined {
    const { occurredAt } = this.when;
    return lastCount && occurredAt !== undefined && occurredAt < lastCount.at ? lastCount : undefined;
  }

  /** The heap's opening stock, if the load came before that was measured and the keeper says that it was in it. */
  private laterOpeningOf({ lot, opening }: HeldLot, inCount: InCount | undefined): OpeningStock | undefined {
    const { occurredAt } = this.when;
    if (!opening || occurredAt === undefined || occurredAt >= opening.at) return undefined;
    const { at: countedAt, counted } = opening;
    if (inCount === 'ask') throw rejections.LoadBeforeCount({ lot, countedAt, counted, isOpeningStock: true });
    return inCount === 'yes' ? opening : undefined;
  }

  /**
   * A part may have left the lot before a stock count, which then booked it as lost. When that split is recorded late,
   * these bookings reverse the loss.
   * Losses marked `staysOffBooks` are skipped, because the part would come back onto the books. Nothing is reversed for
   * a part that is refused on arrival.
   */
  private listReversalsForSplit(id: LotId, amount: Quantity): Booking[] {
    const { offer, differences } = this.lot(id);
    if (offer) return [];
    const { occurredAt } = this.when;
    const restored = restoreCancelled(amount, occurredAt, differences);
    const rest = restored.reduce((left, { change }) => subtract(left, change), amount);
    const others = differences?.filter((one) => !one.staysOffBooks && !one.ofCancelled);
    const reversal = isPositive(rest) ? explainCountDifference(negated(rest), occurredAt, others)?.reversal : undefined;
    return reversal ? [...restored, reversal] : restored;
  }

  private addBooking(id: LotId, booking: Booking): void {
    const lot = isNegative(booking.change) ? this.requireNonEmptyLot(id) : this.requireUnmergedLot(id);
    if (booking.change.amount === '0') throw custodyRejections.NothingThere();
    assertWholePieces(booking.change);
    const left = add(lot.quantity, booking.change);
    if (isNegative(left)) throw rejections.NotEnoughInLot({ lot: id, quantity: lot.quantity });
    const stay = defined({
      leaveBy: isEmpty(lot) ? this.inheritedRestrictions(lot).leaveBy : undefined,
      overdue: lot.overdue && !isPositive(left) ? (true as const) : undefined,
    });
    this.add({ type: 'QuantityBooked', data: { ...this.lotFields(lot), ...booking, left, ...stay } });
  }

  private requireUnmergedLot(id: LotId): HeldLot {
    const lot = this.lot(id);
    if (lot.mergedInto !== undefined) throw rejections.LotIsEmpty({ lot: id, mergedInto: lot.mergedInto });
    return lot;
  }

  private requireNonEmptyLot(id: LotId): HeldLot {
    const lot = this.requireUnmergedLot(id);
    if (isEmpty(lot)) throw rejections.LotIsEmpty({ lot: id });
    return lot;
  }

  private lotFields({ lot, material, owner, custodian }: HeldLot): OnLot {
    return { lot, material, owner, custodian, ...this.when };
  }

  /**
   * Combines two lots' restrictions, taking the stricter of each. Time limits run from the earlier of the two
   * takeovers. A barrier's exemption for goods already in transit uses the later one.
   */
  private inheritedRestrictions(lot: HeldLot, other = lot): InheritedRestrictions {
    const heldFrom = lot.heldFrom < other.heldFrom ? lot.heldFrom : other.heldFrom;
    const heldSince = Math.max(lot.heldSince, other.heldSince);
    const madeOf = [...new Set([...(lot.madeOf ?? []), ...(other.madeOf ?? [])])];
    const due = findDwellDeadline(
      this.act.charter,
      { material: lot.material, party: lot.custodian, since: heldFrom },
      this.act.now,
    );
    return {
      heldFrom,
      ...defined({
        heldSince: heldSince === Number.MAX_SAFE_INTEGER ? undefined : heldSince,
        leaveBy: due,
        overdueBy: due !== undefined && due <= this.act.now ? (lot.overdue ?? other.overdue) : undefined,
        madeOf: madeOf.length === 0 ? undefined : madeOf,
      }),
    };
  }
}
