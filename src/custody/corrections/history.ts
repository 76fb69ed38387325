// The part of a lot's history that corrections need: its entries, and the later steps that depend on them.
import { charter, CHARTER_STREAM, type PartyId } from '#community';
import {
  add,
  compare,
  instantOf,
  isNegative,
  negated,
  type Fold,
  type Instant,
  type Quantity,
  type Recorded,
} from '#kernel';
import type { Load } from '#runtime';
import {
  lotStream,
  type Arrival,
  type ClauseInForce,
  type FreedRation,
  type LotId,
  type TransferId,
} from '../lot-state/lot.events.ts';
import { evolveLot, lotFold, type AnyLotEvent, type HeldLot, type Lot } from '../lot-state/lot.ts';
import { firstCountAfter, type StandingCount } from '../lot-state/standing-counts.ts';
import { leastHeld, loadDailyStock } from '../movements/daily-stock.ts';
import { gapAt, occurredOrRecordedAt } from '../movements/lot-book.ts';
import type { Home } from '../movements/going-back.ts';
import type { Booking, Cause, NeverLeft } from '../lot-state/movement.events.ts';
import { statesEqualWeight } from '../lot-state/buyers-weight.ts';

interface StepHeader {
  readonly lot: LotId;
  readonly position: number;
  readonly at: Instant;
  readonly by: string;
  /** The lot's owner after the step. */
  readonly owner: PartyId;
  readonly custodian: PartyId;
}

/** An amount that was added to the books or taken off them. */
export interface Entry extends StepHeader {
  readonly kind: 'registered' | 'booked';
  readonly material: string;
  readonly cause: Cause;
  readonly change: Quantity;
  readonly occurredAt: Instant;
  readonly partOf?: Booking['partOf'];
  readonly corrects?: number | undefined;
  /** The weight on arrival. Set if the entry is a difference found on arrival, or a correction of that weight. */
  readonly weighed?: Booking['reweighed'];
  readonly passedOn?: Booking['passedOn'];
  readonly sharedOut?: readonly (ClauseInForce & { readonly since: number })[] | undefined;
}

interface Handover extends StepHeader {
  readonly kind: 'handed-over';
  readonly transfer: TransferId;
  readonly material: string;
  readonly occurredAt: Instant;
  /** The lot while its giver had it. */
  readonly before: HeldLot;
  readonly arrival: Arrival;
  /** When a buyer gave a weight that equals the offer, if they did. Any other weight is booked as a difference. */
  readonly stated: 'on-arrival' | 'later' | undefined;
  /** Ids of the quota and share accounts that the handover counted against. */
  readonly accounts: readonly string[];
  readonly frees: (FreedRation & { readonly accepted: Quantity }) | undefined;
}

interface Split extends StepHeader {
  readonly kind: 'split';
  readonly change: Quantity;
  readonly part: LotId;
  readonly neverLeft: NeverLeft | undefined;
}

export type Step = Entry | Split | Handover | (StepHeader & { readonly kind: 'offered' | 'packed' | 'passed' });

export const changesHands = ({ kind }: Step): boolean => kind === 'handed-over' || kind === 'passed';

/** A linked list, newest first, so that adding a step takes constant time however long the history is. */
interface Steps {
  readonly last: Step;
  readonly earlier: Steps | undefined;
}

/** When an entry's material came into a lot. */
type Start = Pick<Entry, 'position' | 'occurredAt'> & { readonly explains?: Booking['explains'] };

interface History {
  readonly lot: Lot;
  readonly registeredAt?: number;
  readonly steps?: Steps;
  /** The split that made the lot. Cleared if a later command offers it or has it stolen, as a lot of its own. */
  readonly origin?: (Start & { readonly heap: LotId; readonly commandId: string }) | undefined;
  /** The command that last corrected a theft. */
  readonly theftCorrectedIn?: string;
  /** The log positions of the handovers that were cancelled. */
  readonly cancelled?: readonly number[];
  /** The transfers for which a keeper entered a buyer's weight that equals the offer. */
  readonly stated?: readonly TransferId[];
  readonly merged?: Start & { readonly into: LotId };
}

/** The log position of the entry that a step corrects or, if it corrects none, its own. */
const entryPositionOf = (step: Step): number => ('corrects' in step ? step.corrects : undefined) ?? step.position;

function toStep(event: Recorded<AnyLotEvent>, before: Lot, lot: HeldLot): Step | undefined {
  const { type, data, position, time, actor } = event;
  const signed = { lot: lot.lot, position, at: instantOf(time), by: actor, owner: lot.owner, custodian: lot.custodian };
  switch (type) {
    case 'LotRegistered': {
      const { material, cause = 'intake', quantity, sharedOut, occurredAt = instantOf(time) } = data;
      return { ...signed, kind: 'registered', material, cause, change: quantity, sharedOut, occurredAt };
    }
    case 'QuantityBooked': {
      const {
        material,
        cause,
        change,
        partOf,
        corrects,
        left,
        reweighed,
        passedOn,
        occurredAt = instantOf(time),
      } = data;
      const weighed = partOf?.kind === 'transfer' ? { transfer: partOf.id, arrived: left } : reweighed;
      return {
        ...signed,
        kind: 'booked',
        material,
        cause,
        change,
        partOf,
        corrects,
        weighed,
        passedOn,
        occurredAt,
      };
    }
    case 'LotSplit':
      return { ...signed, kind: 'split', change: negated(data.quantity), part: data.part, neverLeft: data.neverLeft };
    case 'LotPacked':
      return { ...signed, kind: 'packed' };
    case 'CustodyOffered':
      return { ...signed, kind: 'offered' };
    case 'OfferAccepted': {
      if (before.status === 'absent') return undefined;
      const { transfer, material, frees, reserved: accounts = [] } = data;
      const { arrival = { arrived: lot.quantity }, occurredAt = instantOf(time) } = data;
      return {
        ...signed,
        kind: 'handed-over',
        transfer,
        material,
        occurredAt,
        before,
        arrival,
        stated: statesEqualWeight(event) ? 'on-arrival' : undefined,
        accounts,
        frees: frees && { ...frees, accepted: lot.quantity },
      };
    }
    case 'CustodyEntrusted':
    case 'CustodyReturned':
    case 'OwnershipGivenUp':
      return { ...signed, kind: 'passed' };
    default:
      return undefined;
  }
}

const isOfferOrTheft = ({ type, data }: AnyLotEvent): boolean =>
  type === 'CustodyOffered' ||
  (type === 'QuantityBooked' && data.cause === 'taken' && !data.corrects && isNegative(data.change));

function originAfter({ lot, origin }: History, event: Recorded<AnyLotEvent>): History['origin'] {
  const { type, data, position, commandId } = event;
  if (lot.status === 'absent' && type === 'LotSplit')
    return { heap: data.lot, occurredAt: occurredOrRecordedAt(event), position, commandId };
  return isOfferOrTheft(event) && commandId !== origin?.commandId ? undefined : origin;
}

const historyFold: Fold<AnyLotEvent, History> = {
  name: 'lot-history',
  initial: { lot: lotFold.initial },
  evolve(before, event) {
    const lot = evolveLot(before.lot, event);
    if (lot.status === 'absent') return before;
    const history = { ...before, lot, origin: originAfter(before, event) };
    if (event.data.lot !== lot.lot) return history;
    if (event.type === 'LotMerged') {
      const { into, explains, occurredAt = instantOf(event.time) } = event.data;
      return { ...history, merged: { into, position: event.position, occurredAt, explains } };
    }
    if (event.type === 'TransferCancelled')
      return { ...history, cancelled: [...(history.cancelled ?? []), event.data.corrects] };
    if (event.type === 'WeightStated') return { ...history, stated: [...(history.stated ?? []), event.data.transfer] };
    // The split that carries back what was not stolen belongs to its correction. Nothing depends on it.
    if (event.type === 'LotSplit' && event.commandId === history.theftCorrectedIn) return history;
    const last = toStep(event, before.lot, lot);
    if (!last) return history;
    const steps = { last, earlier: history.steps };
    if (last.kind === 'registered') return { ...history, steps, registeredAt: last.position };
    const correctsTheft = last.kind === 'booked' && last.cause === 'taken' && last.corrects !== undefined;
    return { ...history, steps, ...(correctsTheft && { theftCorrectedIn: event.commandId }) };
  },
};

/** Leaves out the later handovers that were cancelled, and the corrections of their weights, which add up to nothing. */
function stepsSincePosition({ steps, cancelled = [], stated = [] }: History, position: number): Step[] {
  const found = [];
  for (let next = steps; next && next.last.position >= position; next = next.earlier) found.push(next.last);
  const skipped = cancelled.filter((one) => one > position);
  return found
    .filter((step) => !skipped.includes(entryPositionOf(step)))
    .map((step): Step =>
      step.kind === 'handed-over' && stated.includes(step.transfer) ? { ...step, stated: 'later' } : step,
    )
    .toReversed();
}

/** By how much a later step changes what a handover passed on, if the receiver has not weighed that. */
function changesOfHandover(step: Step, acceptance: number): Quantity[] {
  if (step.kind === 'split')
    return step.neverLeft?.acceptance === acceptance && step.neverLeft.arrived ? [step.change] : [];
  return 'cause' in step && step.passedOn?.includes(acceptance) ? [step.change] : [];
}

/**
 * Returns the step as an entry that can be corrected, if it is one. A handover where exactly the offered amount arrived
 * has no booking, so it becomes an entry with a loss of zero.
 */
function toCorrectableEntry(step: Step, since: readonly Step[]): Entry | undefined {
  if ('cause' in step) return step;
  if (step.kind !== 'handed-over' || step.arrival.difference) return undefined;
  const {
    lot,
    position,
    at,
    by,
    before: { owner, custodian },
    material,
    occurredAt,
    transfer,
    arrival,
  } = step;
  const arrived = since.flatMap((one) => changesOfHandover(one, position)).reduce(add, arrival.arrived);
  const nothingLost = { kind: 'booked', cause: 'lost', change: { ...arrived, amount: '0' } } as const;
  return {
    lot,
    position,
    at,
    by,
    owner,
    custodian,
    material,
    occurredAt,
    ...nothingLost,
    weighed: { transfer, arrived },
  };
}

/** The part of a trail spent in one lot: the steps since the entry's material came into that lot. */
interface Leg {
  readonly lot: HeldLot;
  readonly start: Start;
  readonly steps: readonly Step[];
}

/** Whether a handover that booked no difference has a weight of its own all the same. */
function hasOwnWeight({ stated, position }: Handover, steps: readonly Step[]): boolean {
  const bookings = steps.filter((step) => 'cause' in step);
  // Earlier versions let a correction overwrite an equal weight. The amount is then no longer the buyer's.
  const wasOverwritten = bookings.some(({ passedOn }) => passedOn?.includes(position));
  if (stated === 'later' || (stated === 'on-arrival' && !wasOverwritten)) return true;
  return bookings.some(({ corrects }) => corrects === position);
}

function findWeighing({ start, steps }: Leg, since: readonly Step[]): Entry | undefined {
  const found = steps.find((step) => {
    if (step.kind === 'handed-over') return step.position > start.position && hasOwnWeight(step, since);
    return 'cause' in step && step.corrects === undefined && step.partOf?.kind === 'transfer';
  });
  return found && toCorrectableEntry(found, since);
}

/** The first count that included the material in this lot. Opening stock is one, if a load took its place. */
function findCount({ lot: { counts, opening }, start }: Leg): StandingCount | undefined {
  if (opening && start.explains?.position === opening.position) return opening;
  return firstCountAfter(counts, start.occurredAt, start.position);
}

const isBefore = ({ occurredAt, position }: Start, count: StandingCount): boolean =>
  firstCountAfter([count], occurredAt, position) !== undefined;

/** The first weighing or count since the entry, by when they happened. */
function findMeasurement(legs: readonly Leg[], since: readonly Step[]) {
  for (const leg of legs) {
    const count = findCount(leg);
    const weighing = findWeighing(leg, since);
    if (weighing && (!count || isBefore(weighing, count))) return { leg, weighing };
    if (count) return { leg, count };
  }
  return undefined;
}

/** The first count after an entry. It takes the opposite of the entry's correction. */
interface Counted {
  readonly lot: HeldLot;
  readonly count: StandingCount;
  /** By how much the books exceed the count. Only books from before event format 10 have such a gap. */
  readonly gap: Quantity | undefined;
}

/** An entry, and everything that has since happened to its lot and to the heaps that the lot was merged into. */
export interface Trail {
  readonly entry: Entry;
  readonly since: readonly Step[];
  /** A weight on arrival, if that is the first measurement after the entry. It then decides the lot's amount. */
  readonly measurement: Entry | undefined;
  /** A count, if that is the first measurement. */
  readonly counted: Counted | undefined;
  /** The least that there was on any day from the entry until that measurement, or until today. */
  readonly least: Quantity | undefined;
  /** The lot that has the material now. */
  readonly end: LotId;
  /** When the material came into that lot. */
  readonly via: Start;
  /** Whether the entry is a handover that was cancelled. */
  readonly isCancelled: boolean;
}

/** The legs in the heaps that a lot was merged into, one after the other. */
function loadLaterLegs({ merged }: History, load: Load): Leg[] {
  if (!merged) return [];
  const history = load(historyFold, lotStream(merged.into));
  if (history.lot.status === 'absent') return [];
  const leg = { lot: history.lot, start: merged, steps: stepsSincePosition(history, merged.position) };
  return [leg, ...loadLaterLegs(history, load)];
}

/** @param position The entry's log position. Defaults to the lot's registration. */
export function loadTrail(lot: LotId, position: number | undefined, load: Load): Trail | undefined {
  const history = load(historyFold, lotStream(lot));
  const start = position ?? history.registeredAt;
  if (start === undefined || history.lot.status === 'absent') return undefined;
  const [first, ...later] = stepsSincePosition(history, start);
  if (first?.position !== start || !('occurredAt' in first)) return undefined;
  const own: Leg = { lot: history.lot, start: first, steps: first.kind === 'handed-over' ? [first, ...later] : later };
  const legs = [own, ...loadLaterLegs(history, load)];
  const last = legs.at(-1) ?? own;
  const since = legs.flatMap(({ steps }) => steps);
  const entry = toCorrectableEntry(first, since);
  if (!entry) return undefined;

  const { leg = last, weighing: measurement, count } = findMeasurement(legs, since) ?? {};
  const stockOf = ({ lot: held }: Leg) => loadDailyStock(held.lot, load(charter, CHARTER_STREAM), load);
  const [least] = legs
    .slice(0, legs.indexOf(leg) + 1)
    .flatMap((one, index) => {
      const until = one === leg ? (count?.at ?? measurement?.occurredAt) : legs[index + 1]?.start.occurredAt;
      return leastHeld(stockOf(one), one.start.occurredAt, until) ?? [];
    })
    .toSorted(compare);
  const isCountOfLastLot = count?.count !== undefined && leg === last;
  return {
    entry,
    since,
    measurement,
    counted: count && { lot: leg.lot, count, gap: isCountOfLastLot ? gapAt(stockOf(leg).book, count) : undefined },
    least,
    end: last.lot.lot,
    via: last.start,
    isCancelled: history.cancelled?.includes(start) ?? false,
  };
}

/** Follows a heap into those that it was merged into, but no further than the first count. */
function loadHomeFrom(id: LotId, { occurredAt: at, position }: Start, load: Load): Home | undefined {
  const { lot: heap, merged } = load(historyFold, lotStream(id));
  if (heap.status === 'absent') return undefined;
  if (!merged || firstCountAfter(heap.counts, at, position)) return { heap, at, position };
  return loadHomeFrom(merged.into, merged.occurredAt < at ? { occurredAt: at, position } : merged, load);
}

/** The heap that a lot was split off for its handover or its theft. Undefined if it was a lot of its own before. */
export function loadHome(lot: LotId, load: Load): Home | undefined {
  const { origin } = load(historyFold, lotStream(lot));
  return origin && loadHomeFrom(origin.heap, origin, load);
}

/** The heap that a stolen part came from, if the entry is that theft and nothing else decides where the part is. */
export function loadRobbedHeap({ entry, since, end, counted }: Trail, load: Load): Home | undefined {
  const isTheft = entry.cause === 'taken' && isNegative(entry.change);
  const hasMovedOn = end !== entry.lot || since.some(changesHands);
  return isTheft && !hasMovedOn && !counted ? loadHome(entry.lot, load) : undefined;
}

/** If the entry is a weight on arrival, returns the handover's details. `arrived` includes all corrections so far. */
export function findArrivalDetails({ entry, since }: Trail) {
  const acceptance = since.find((step) => step.kind === 'handed-over');
  if (!entry.weighed || entry.corrects !== undefined || !acceptance) return undefined;
  const corrected = since
    .filter((step) => 'cause' in step)
    .findLast((step) => step.corrects === entry.position && step.weighed);
  return {
    ...(corrected?.weighed ?? entry.weighed),
    acceptance,
    refused: acceptance.arrival.refused,
    receiver: acceptance.custodian,
    isWeighed: acceptance.arrival.difference !== undefined || hasOwnWeight(acceptance, since),
  };
}

/** The party that the entry belongs to: the receiver of an arrival, or else the custodian at the time. */
export const entryPartyOf = (trail: Trail): PartyId => findArrivalDetails(trail)?.receiver ?? trail.entry.custodian;

/** Each step's change in quantity after all corrections, keyed by the step's log position. */
export function correctedChanges({ entry, since }: Trail): ReadonlyMap<number, Quantity> {
  const changes = new Map<number, Quantity>();
  for (const step of [entry, ...since]) {
    if (!('change' in step)) continue;
    const position = entryPositionOf(step);
    const before = changes.get(position);
    changes.set(position, before ? add(before, step.change) : step.change);
  }
  return changes;
}

/** An entry's change in quantity after all corrections. */
export const currentChangeOf = (trail: Trail, entry: Entry): Quantity =>
  correctedChanges(trail).get(entry.position) ?? entry.change;
