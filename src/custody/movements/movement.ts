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
import { evolveDailyStock, leastHeld, whyNotInLotThen, type DailyStock, type DailyStocks } from './daily-stock.ts';
import {
  firstCountAfter,
  growthBetween,
  isLargeGrowth,
  settlementsOf,
  type InCount,
  type StandingCount,
} from '../lot-state/standing-counts.ts';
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

export function assertWholePieces({ amount, unit }: Quantity): void {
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
  if (type === 'QuantityBooked' && data.settles) return [...new Set([data.lot, data.settles.lot])];
  return type === 'LotMerged' ? [data.lot, data.into] : [data.lot];
}

/** A lot on hold can only be moved or counted. */
const isAllowedOnHold = ({ type, data }: AnyLotEvent): boolean =>
  type === 'LotMoved' || (type === 'QuantityBooked' && data.partOf?.kind === 'count');

interface MovementAct extends Act {
  readonly charter: Charter;
  readonly membership: Membership;
  /** Needed for the lots that a backdated movement takes from. */
  readonly dailyStocks?: DailyStocks;
  /** Needed for the custodians of the lots that are split. */
  readonly holders?: ReadonlyMap<string, Holder>;
  /** Set if two people agree to the act, so that no count has to wait for another. */
  readonly isSeconded?: boolean;
}

/** Where a part of a lot is. An outside party reads its own splits, so they must not name the store that it took the lot from. */
function locatePart({ location, place, hasFormerLocation }: HeldLot, custodian: Holder | undefined): Whereabouts {
  const party = custodian && isOutside(custodian) && 'party' in custodian ? custodian.party : undefined;
  if (hasFormerLocation && party && isKnownParty(party)) return { location: party.name };
  return { location, ...defined({ place }) };
}

/** A change of a count's difference. */
export interface Settled {
  readonly lot: HeldLot;
  readonly count: StandingCount;
  readonly change: Quantity;
  readonly fields?: Pick<Booking, 'load' | 'via'>;
}

export class Movement {
  readonly events: AnyLotEvent[] = [];
  private readonly lots = new Map<LotId, Lot>();
  private readonly dailyStocks: Map<LotId, DailyStock>;
  readonly act: MovementAct;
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
    if (this.lot(id).mergedInto !== undefined) return;
    const rejection = stock && occurredAt && whyNotInLotThen(stock, occurredAt, amount, this.act.dailyStocks?.get(id));
    if (rejection) throw rejection;
  }

  /** Splits `amount` off a lot into the new lot `part`. Something must remain in the original lot. */
  split(id: LotId, part: LotId, amount: Quantity): void {
    // What was entered since may have taken the rest, so a late split can empty the lot.
    const { occurredAt } = this.when;
    const stock = this.dailyStocks.get(id);
    const hasLaterEntries = occurredAt !== undefined && stock?.book.changes.some(({ at }) => at > occurredAt);
    const mayEmpty = hasLaterEntries || this.countBehindSplit(this.lot(id)) !== undefined;
    if (this.takeOut(id, part, amount, mayEmpty).lot === id) throw rejections.NothingWouldStay({ lot: id });
  }

  /** Whether anything would stay in the lot if this amount were taken out. */
  hasMoreThan(id: LotId, amount: Quantity): boolean {
    const lot = this.lot(id);
    return this.countBehindSplit(lot) !== undefined || compare(lot.quantity, amount) > 0;
  }

  /** Returns a lot with exactly this amount: a newly split part, or the lot itself if the amount is all of it. */
  takeOut(id: LotId, part: LotId, amount: Quantity, leavesEmptyHeap = false): HeldLot {
    if (isPositive(amount)) {
      this.settle(id, this.countToTake(id, this.countBehindSplit(this.lot(id)), amount), amount);
      this.assertInLotThen(id, amount);
    }
    const lot = this.requireNonEmptyLot(id);
    const order = compare(amount, lot.quantity);
    if (order > 0) throw rejections.NotEnoughInLot({ lot: id, quantity: lot.quantity });
    if (order === 0 && !leavesEmptyHeap) return lot;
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
    this.assertInLotThen(id);
    const carried = isEmpty(heap) ? this.inheritedRestrictions(lot) : this.inheritedRestrictions(lot, heap);
    const merged = {
      into,
      quantity: lot.quantity,
      total: add(heap.quantity, lot.quantity),
      ...(lot.overdue ? { overdue: true as const } : {}),
    };
    const count = this.countToTake(into, this.countThatHad(lot, heap, inCount), negated(lot.quantity));
    const explains = count && { position: count.found ?? count.position, change: lot.quantity };
    // A load that was not in the heap when that was counted joins it after the last count.
    const last = inCount === 'no' && this.nextCountOf(heap) && heap.counts?.at(-1);
    const joined = last ? { occurredAt: last.at } : {};
    this.add({
      type: 'LotMerged',
      data: { ...this.lotFields(lot), ...joined, ...carried, ...merged, ...defined({ explains }) },
    });
    this.settle(into, count, negated(lot.quantity));
  }

  /** Books an increase or decrease. The caller must check whether the protocols allow an increase. */
  book(id: LotId, booking: Booking): void {
    const change = negated(booking.change);
    // What was stolen can be recovered, just as a part is still there.
    const lot = this.lot(id);
    const own = booking.cause === 'taken' && isPositive(change) ? this.countBehindSplit(lot) : this.nextCountOf(lot);
    const next = booking.partOf?.kind === 'transfer' ? undefined : own;
    const count = this.countToTake(id, next, change);
    this.bookAgainst(id, [booking], count && { lot: this.lot(id), count, change });
  }

  /** Makes bookings together with the opposite change of a count's difference. That count may be of another lot. */
  bookAgainst(id: LotId, bookings: readonly Booking[], settled: Settled | undefined): void {
    if (settled && !this.lots.has(settled.lot.lot)) this.lots.set(settled.lot.lot, settled.lot);
    const settle = () => settled && this.settle(id, settled.count, settled.change, settled.lot.lot, settled.fields);
    // Book additions first, so that the lot's amount never drops below zero.
    const isAddition = settled && isPositive(settled.change);
    if (isAddition) settle();
    for (const one of bookings) this.addBooking(id, one);
    if (!isAddition) settle();
  }

  /** Changes the difference of a count that is entered or confirmed again. Later counts stand all the same. */
  recount(id: LotId, count: StandingCount, change: Quantity, fields: Partial<Booking>): void {
    const next = this.countToTake(id, this.nextCountOf(this.lot(id), count.at, count.position), negated(change));
    const bookings = settlementsOf(count, id, change).map((one) => ({ ...one, ...fields }));
    this.bookAgainst(id, bookings, next && { lot: this.lot(id), count: next, change: negated(change) });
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

  /** The only place where a count's difference changes. Earlier steps may have changed it, so it is read again. */
  private settle(id: LotId, asked: StandingCount | undefined, change: Quantity, of = id, fields = {}): void {
    if (!asked) return;
    const { counts = [], opening } = this.lot(of);
    const count = [...counts, opening].find((one) => one?.position === asked.position) ?? asked;
    for (const one of settlementsOf(count, of, change, this.act.isSeconded)) this.addBooking(id, { ...one, ...fields });
  }

  /** The first count after this movement. A former owner's count is not for a new owner to change. */
  private nextCountOf({ counts, owner }: HeldLot, at = this.when.occurredAt, position?: number) {
    const count = at === undefined ? undefined : firstCountAfter(counts, at, position);
    return count?.owner === owner ? count : undefined;
  }

  /**
   * The count whose difference takes a change. One person cannot make a loss or a find much larger: that count goes back
   * to waiting, and the next one is tried. But it takes a find at once if later entries have used that up.
   */
  private countToTake(id: LotId, one: StandingCount | undefined, change: Quantity): StandingCount | undefined {
    if (one?.count === undefined || this.act.isSeconded) return one;
    const { count, at: countedAt, position, counted } = one;
    const difference = add(one.difference, change);
    if (!growthBetween(one.difference, difference) || !isLargeGrowth(this.act.charter, one, change)) return one;
    const { lot, material, owner, custodian } = this.lot(id);
    const reopened = { count, countedAt, counted, book: subtract(counted, difference) };
    this.apply({ type: 'CountReopened', data: { lot, material, owner, custodian, ...reopened } });
    const next = this.nextCountOf(this.lot(id), countedAt, position);
    const stock = this.dailyStocks.get(id);
    const least = stock && leastHeld(stock, countedAt, next?.at);
    return least && compare(least, change) < 0 ? one : this.countToTake(id, next, change);
  }

  /** A part that left before a count comes onto the books, so its holder must be allowed to add material. */
  private countBehindSplit(lot: HeldLot): StandingCount | undefined {
    const count = this.nextCountOf(lot);
    const holder = this.act.holders?.get(lot.custodian);
    return lot.offer || count?.staysOffBooks || (holder && isOutside(holder)) ? undefined : count;
  }

  /** The opening stock or the count that included this late load. @throws Rejection LoadBeforeCount */
  private countThatHad(load: HeldLot, heap: HeldLot, inCount: InCount | undefined): StandingCount | undefined {
    const { occurredAt = this.act.now } = this.when;
    const opening = inCount && heap.opening && occurredAt < heap.opening.at ? heap.opening : undefined;
    const count = opening ?? this.nextCountOf(heap);
    if (inCount === 'ask' && count && (opening || compare(load.quantity, count.difference) > 0)) {
      const which = opening ? { isOpeningStock: true } : { count: count.count };
      throw rejections.LoadBeforeCount({ lot: heap.lot, countedAt: count.at, counted: count.counted, ...which });
    }
    return inCount === 'no' ? undefined : count;
  }

  private addBooking(id: LotId, booking: Booking): void {
    const { change, corrects, settles } = booking;
    if (isNegative(change) && (corrects ?? settles) === undefined) this.assertInLotThen(id, negated(change));
    const lot = isNegative(change) ? this.requireNonEmptyLot(id) : this.requireUnmergedLot(id);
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
