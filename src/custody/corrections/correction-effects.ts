// Works out the effects of correcting an entry: the bookings, the quota changes, and the later steps that block it.
import {
  add,
  compare,
  convert,
  defined,
  isNegative,
  isPositive,
  inBaseUnit,
  negated,
  subtract,
  type Instant,
  type Quantity,
} from '#kernel';
import type { AccountEvent } from '../limits/account.events.ts';
import { freedByReturn } from '../limits/freeing.ts';
import type { LotId } from '../lot-state/lot.events.ts';
import type { HeldLot } from '../lot-state/lot.ts';
import { firstCountAfter, lostAndFound } from '../lot-state/standing-counts.ts';
import type { Movement, Settled } from '../movements/movement.ts';
import type { Booking } from '../lot-state/movement.events.ts';
import type { EntryCause } from './correction.events.ts';
import { findArrivalDetails, correctedChanges, currentChangeOf, type Entry, type Step, type Trail } from './history.ts';

export const absoluteQuantity = (change: Quantity): Quantity => (isNegative(change) ? negated(change) : change);

export const entryCauseOf = ({ cause, change }: Pick<Booking, 'cause' | 'change'>): EntryCause =>
  cause === 'taken' && isPositive(change) ? 'recovered' : cause;

const lostAndFoundBookings = (trail: Trail, weighing: Entry, change: Quantity): Booking[] =>
  lostAndFound(currentChangeOf(trail, weighing), change);

function bookingsForEntry(trail: Trail, change: Quantity): Booking[] {
  const arrival = findArrivalDetails(trail);
  if (!arrival) return [{ cause: trail.entry.cause, change }];
  const reweighed = { transfer: arrival.transfer, arrived: add(arrival.arrived, change) };
  return lostAndFoundBookings(trail, trail.entry, change).map((one) => ({ ...one, reweighed }));
}

/** The handovers that recorded a wrong amount: those after the entry and before the next measurement. */
export const affectedHandovers = ({ since, measurement, counted }: Trail) =>
  since
    .filter((step) => step.kind === 'handed-over')
    .filter(({ position }) => position < (measurement?.position ?? Infinity))
    .filter(({ occurredAt, position }) => !counted || firstCountAfter([counted.count], occurredAt, position));

/** What a count takes back of a change: all of it, except what closes a gap between the books and the counted amount. */
function amountTakenBack(change: Quantity, gap: Quantity | undefined): Quantity {
  const closesGap = gap !== undefined && isNegative(gap) !== isNegative(change);
  if (!closesGap) return negated(change);
  const beyondGap = add(change, gap);
  return isNegative(beyondGap) === isNegative(change) ? negated(beyondGap) : { ...change, amount: '0' };
}

/** A booking is made on the lot that has the material now. These fields name the lot that it is about. */
const fieldsAbout = (lot: LotId, { end, via }: Trail): Pick<Booking, 'load' | 'via'> =>
  lot === end ? {} : { load: lot, via: via.position };

/** The change of the first count after the entry, if the entry changes by this much. */
export function settlementFor(trail: Trail, change: Quantity): Settled | undefined {
  if (!trail.counted) return undefined;
  const { lot, count, gap } = trail.counted;
  return { lot, count, change: amountTakenBack(change, gap), fields: fieldsAbout(lot.lot, trail) };
}

/** The bookings that change what was lost or found on a receiver's scale, while its weight stays. */
const differenceBookings = (trail: Trail, weighing: Entry, change: Quantity): Booking[] =>
  lostAndFoundBookings(trail, weighing, change).map((one) => ({
    ...one,
    corrects: weighing.position,
    ...fieldsAbout(weighing.lot, trail),
  }));

/** Changes what was lost or found on the receiver's scale. The trail starts at the arrival. */
export function bookDifferenceChange(
  movement: Movement,
  trail: Trail,
  change: Quantity,
  partOf: NonNullable<Booking['partOf']>,
): void {
  const bookings = differenceBookings(trail, trail.entry, change).map((one) => ({ ...one, partOf }));
  movement.bookAgainst(trail.end, bookings, undefined);
}

/** Books a correction. If the lot has been measured since, its amount stays, and the loss or find there changes. */
export function bookCorrection(movement: Movement, trail: Trail, change: Quantity, fields: Partial<Booking>): void {
  const { entry, measurement, end } = trail;
  const passedOn = affectedHandovers(trail)
    .map(({ position }) => position)
    .filter((position) => position > entry.position);
  const own = bookingsForEntry(trail, change).map((one) => ({
    ...one,
    corrects: entry.position,
    ...fieldsAbout(entry.lot, trail),
    ...(passedOn.length > 0 && { passedOn }),
  }));
  const atScale = measurement ? differenceBookings(trail, measurement, negated(change)) : [];
  // Book additions first, so that the lot's amount never drops below zero.
  const inOrder = isNegative(change) ? [...atScale, ...own] : [...own, ...atScale];
  movement.bookAgainst(
    end,
    inOrder.map((one) => ({ ...one, ...fields })),
    settlementFor(trail, change),
  );
}

/** Whether the receiver still holds the lot, and the corrected arrival is no more than was offered. */
export function isWithinOffer(trail: Trail, lot: HeldLot, change: Quantity): boolean {
  const arrival = findArrivalDetails(trail);
  if (!trail.entry.weighed || arrival?.receiver !== lot.custodian) return false;
  const offered = subtract(trail.entry.weighed.arrived, trail.entry.change);
  return compare(add(arrival.arrived, change), offered) <= 0;
}

/**
 * Lists each affected handover once for every quota, ration or share account that it counted against. A lot that was
 * given back counts the other way, and cancels out its own taking.
 */
export function affectedHandoversByAccount(trail: Trail) {
  const all = affectedHandovers(trail).flatMap(({ lot, transfer, accounts, frees }) => [
    ...accounts.map((party) => ({ party, lot, transfer, frees: undefined })),
    ...(frees ? [{ party: frees.party, lot: frees.lot, transfer: frees.transfer, frees }] : []),
  ]);
  return all.filter(
    (one) =>
      !all.some(
        ({ party, transfer, frees }) =>
          party === one.party && transfer === one.transfer && Boolean(frees) !== Boolean(one.frees),
      ),
  );
}

export function takingCorrectionEvents(trail: Trail, change: Quantity): AccountEvent[] {
  const carried = inBaseUnit(change);
  const { position, change: entered } = trail.entry;
  const correctedBy = subtract(correctedChanges(trail).get(position) ?? entered, entered);
  return affectedHandoversByAccount(trail).map(({ frees, ...taking }) => {
    if (!frees) return { type: 'TakingCorrected', data: { ...taking, change: carried } };
    const freedAfter = (by: Quantity) => freedByReturn(frees, add(frees.accepted, by)).quantity;
    const unfreed = subtract(freedAfter(correctedBy), freedAfter(add(correctedBy, carried)));
    return { type: 'TakingCorrected', data: { ...taking, change: unfreed } };
  });
}

/** The steps that have taken material out of the lot since the entry, except those that were struck out. */
export function outflowsSinceEntry(trail: Trail): Step[] {
  const changes = correctedChanges(trail);
  return trail.since.flatMap((step) => {
    const change = 'change' in step && changes.get(step.position);
    return change && isNegative(change) ? [{ ...step, change }] : [];
  });
}

/**
 * If a correction would reduce a theft to less than has already been recovered, returns those recoveries. They block
 * the correction.
 */
function findBlockingRecoveries({ entry, since }: Trail, change: Quantity): Step[] {
  if (entryCauseOf(entry) !== 'taken' || isNegative(change)) return [];
  const bookings = [entry, ...since].filter((step) => 'cause' in step).filter(({ cause }) => cause === 'taken');
  const surplus = bookings.map((step) => step.change).reduce(add, change);
  return isPositive(surplus) ? bookings.filter((step) => step.corrects === undefined && isPositive(step.change)) : [];
}

/** How much less than nothing the correction would leave on any day. Undefined if there is enough. */
export function amountMissingFor({ least }: Trail, lot: HeldLot, change: Quantity): Quantity | undefined {
  const left = least && isNegative(change) && add(least, change);
  return left && isNegative(left) ? convert(negated(left), lot.quantity.unit) : undefined;
}

/** The later steps that block the correction, or undefined if it can be made. */
export function findBlockingSteps(trail: Trail, lot: HeldLot, change: Quantity): readonly Step[] | undefined {
  const latestStepOfKind = (kind: Step['kind']) => trail.since.filter((step) => step.kind === kind).slice(-1);
  if (lot.offer) return latestStepOfKind('offered');
  if (lot.container !== undefined) return latestStepOfKind('packed');
  const recoveries = findBlockingRecoveries(trail, change);
  if (recoveries.length > 0) return recoveries;
  return amountMissingFor(trail, lot, change) && outflowsSinceEntry(trail);
}

/** A step that blocks a correction, as listed in the `CorrectionBlocked` rejection. */
export interface BlockingAct {
  readonly act: Exclude<Step['kind'], Entry['kind']> | EntryCause;
  readonly position: number;
  readonly at: Instant;
  readonly by: string;
  /** The lot on which the step can be undone. For a split, this is the part that was split off. */
  readonly lot: LotId;
  readonly quantity?: Quantity;
  readonly partOf?: Booking['partOf'];
}

export function toBlockingAct(step: Step): BlockingAct {
  const { position, at, by, lot } = step;
  const signed = { position, at, by, lot };
  if ('cause' in step)
    return {
      ...signed,
      act: entryCauseOf(step),
      quantity: absoluteQuantity(step.change),
      ...defined({ partOf: step.partOf }),
    };
  return {
    ...signed,
    act: step.kind,
    ...(step.kind === 'split' ? { lot: step.part, quantity: absoluteQuantity(step.change) } : {}),
  };
}
