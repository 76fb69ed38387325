// What follows when an entry changes by some amount: bookings, quotas, and the acts that would then be impossible.
import {
  add,
  compare,
  defined,
  isNegative,
  isPositive,
  massOf,
  negated,
  subtract,
  type Instant,
  type Quantity,
} from '#kernel';
import type { AccountEvent } from '../limits/account.events.ts';
import type { LotId } from '../lots/lot.events.ts';
import type { HeldLot } from '../lots/lot.ts';
import { overlap } from '../movements/late-entry.ts';
import type { Booking } from '../movements/movement.events.ts';
import type { EntryCause } from './correction.events.ts';
import { arrivalOf, correctedChanges, type Entry, type Step, type Trail } from './history.ts';

export const sizeOf = (change: Quantity): Quantity => (isNegative(change) ? negated(change) : change);

export const causeOf = ({ cause, change }: Pick<Booking, 'cause' | 'change'>): EntryCause =>
  cause === 'taken' && isPositive(change) ? 'recovered' : cause;

const lossIn = (difference: Quantity): Quantity =>
  isNegative(difference) ? difference : { ...difference, amount: '0' };

/** Changes the difference that a measurement found, which can turn a loss into a find or the reverse. */
function lostOrFound(trail: Trail, measurement: Entry, change: Quantity): Booking[] {
  const difference = correctedChanges(trail).get(measurement.position) ?? measurement.change;
  const lost = subtract(lossIn(add(difference, change)), lossIn(difference));
  const both = [
    { cause: 'lost', change: lost },
    { cause: 'found', change: subtract(change, lost) },
  ] as const;
  return both.filter((one) => one.change.amount !== '0');
}

function ownBookings(trail: Trail, change: Quantity): Booking[] {
  const arrival = arrivalOf(trail);
  if (!arrival) return [{ cause: trail.entry.cause, change }];
  const reweighed = { transfer: arrival.transfer, arrived: add(arrival.arrived, change) };
  return lostOrFound(trail, trail.entry, change).map((one) => ({ ...one, reweighed }));
}

/** How much more, or less, of a count's difference a late entry explains once it is corrected. */
function newlyExplained(trail: Trail, change: Quantity): Quantity {
  const { entry, explained } = trail;
  if (!explained) return { ...change, amount: '0' };
  const grows = isNegative(change) === isNegative(entry.change);
  // The difference only comes back once the late entries together no longer exceed it.
  return grows ? overlap(explained.rest, change) : add(change, overlap(explained.excess, negated(change)));
}

/** The part of a correction that reaches whatever happened to the lot after the entry. */
export const carriedForward = (trail: Trail, change: Quantity): Quantity =>
  subtract(change, newlyExplained(trail, change));

/** Handovers that passed the wrong amount on. */
const handoversOn = ({ since, measurement }: Trail) =>
  since
    .filter((step) => step.kind === 'handed-over')
    .filter(({ position }) => position < (measurement?.position ?? Infinity));

/** If the lot was measured since, it keeps its amount, and the correction changes what was lost or found then. */
export function bookingsFor(trail: Trail, change: Quantity): Booking[] {
  const { entry, measurement, explained, end } = trail;
  const correcting = ({ lot, position }: Pick<Entry, 'lot' | 'position'>) => ({
    corrects: position,
    ...(lot === end ? {} : { load: lot }),
  });
  const passedOn = handoversOn(trail)
    .map(({ position }) => position)
    .filter((position) => position > entry.position);
  const passed = passedOn.length > 0 ? { passedOn } : {};
  const more = newlyExplained(trail, change);
  const explains = explained && { position: explained.position, change: more };
  const own = ownBookings(trail, change).map((one) => ({
    ...one,
    ...correcting(entry),
    ...passed,
    ...defined({ explains }),
  }));
  const others: Booking[] = measurement
    ? lostOrFound(trail, measurement, subtract(more, change)).map((one) => ({ ...one, ...correcting(measurement) }))
    : [];
  if (explained && more.amount !== '0') {
    others.push({
      cause: isNegative(entry.change) ? 'lost' : 'found',
      change: negated(more),
      ...correcting(explained),
      ...passed,
    });
  }
  // Additions go first, so that the lot is never below zero.
  return isNegative(change) ? [...others, ...own] : [...own, ...others];
}

/** The receiver still holds the lot, and turns out to have got no more than was offered. */
export function isWithinOffer(trail: Trail, lot: HeldLot, change: Quantity): boolean {
  const arrival = arrivalOf(trail);
  if (!trail.entry.weighed || arrival?.receiver !== lot.custodian) return false;
  const offered = subtract(trail.entry.weighed.arrived, trail.entry.change);
  return compare(add(arrival.arrived, change), offered) <= 0;
}

/** Each handover of the wrong amount, once for each account that it counted against. */
export const takingsOn = (trail: Trail) =>
  handoversOn(trail).flatMap(({ lot, transfer, accounts }) => accounts.map((party) => ({ party, lot, transfer })));

export function correctedTakings(trail: Trail, change: Quantity): AccountEvent[] {
  const mass = massOf(carriedForward(trail, change));
  return mass ? takingsOn(trail).map((taking) => ({ type: 'TakingCorrected', data: { ...taking, change: mass } })) : [];
}

/** Acts that took material out of the lot since the entry, and have not been struck out. */
export function outflows(trail: Trail): Step[] {
  const changes = correctedChanges(trail);
  return trail.since.flatMap((step) => {
    const change = 'change' in step && changes.get(step.position);
    return change && isNegative(change) ? [{ ...step, change }] : [];
  });
}

/** No more can have come back than was taken. */
function recoveriesInTheWay({ entry, since }: Trail, change: Quantity): Step[] {
  if (causeOf(entry) !== 'taken' || isNegative(change)) return [];
  const bookings = [entry, ...since].filter((step) => 'cause' in step).filter(({ cause }) => cause === 'taken');
  const surplus = bookings.map((step) => step.change).reduce(add, change);
  return isPositive(surplus) ? bookings.filter((step) => step.corrects === undefined && isPositive(step.change)) : [];
}

/** undefined if the correction can be made. */
export function stepsInTheWay(trail: Trail, lot: HeldLot, change: Quantity): readonly Step[] | undefined {
  const latest = (kind: Step['kind']) => trail.since.filter((step) => step.kind === kind).slice(-1);
  if (lot.offer) return latest('offered');
  if (lot.container !== undefined) return latest('packed');
  const recoveries = recoveriesInTheWay(trail, change);
  if (recoveries.length > 0) return recoveries;
  return !trail.measurement && isNegative(add(lot.quantity, carriedForward(trail, change)))
    ? outflows(trail)
    : undefined;
}

/** An act, as a refusal names it. */
export interface ActInTheWay {
  readonly act: Exclude<Step['kind'], Entry['kind']> | EntryCause;
  readonly position: number;
  readonly at: Instant;
  readonly by: string;
  /** Where it can be undone: for a split, the part. */
  readonly lot: LotId;
  readonly quantity?: Quantity;
  readonly partOf?: Booking['partOf'];
}

export function actOf(step: Step): ActInTheWay {
  const { position, at, by, lot } = step;
  const signed = { position, at, by, lot };
  if ('cause' in step)
    return { ...signed, act: causeOf(step), quantity: sizeOf(step.change), ...defined({ partOf: step.partOf }) };
  return {
    ...signed,
    act: step.kind,
    ...(step.kind === 'split' ? { lot: step.part, quantity: sizeOf(step.change) } : {}),
  };
}
