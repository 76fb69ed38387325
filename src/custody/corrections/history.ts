// The part of a lot's history that corrections need: its entries, and the later steps that depend on them.
import type { PartyId } from '#community';
import { add, instantOf, negated, subtract, type Fold, type Instant, type Quantity, type Recorded } from '#kernel';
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
import type { Booking, Cause } from '../lot-state/movement.events.ts';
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
  readonly explains?: Booking['explains'];
  readonly sharedOut?: readonly (ClauseInForce & { readonly since: number })[] | undefined;
}

interface Handover extends StepHeader {
  readonly kind: 'handed-over';
  readonly transfer: TransferId;
  readonly material: string;
  readonly occurredAt: Instant;
  readonly giver: Pick<StepHeader, 'owner' | 'custodian'>;
  readonly arrival: Arrival;
  /** When a buyer gave a weight that equals the offer, if they did. Any other weight is booked as a difference. */
  readonly stated: 'on-arrival' | 'later' | undefined;
  /** Ids of the quota and share accounts that the handover counted against. */
  readonly accounts: readonly string[];
  readonly frees: (FreedRation & { readonly accepted: Quantity }) | undefined;
}

export type Step =
  | Entry
  | (StepHeader & { readonly kind: 'split'; readonly change: Quantity; readonly part: LotId })
  | Handover
  | (StepHeader & { readonly kind: 'offered' | 'packed' | 'passed' });

/** A linked list, newest first, so that adding a step takes constant time however long the history is. */
interface Steps {
  readonly last: Step;
  readonly earlier: Steps | undefined;
}

interface History {
  readonly lot: Lot;
  readonly registeredAt?: number;
  readonly steps?: Steps;
  /**
   * A late entry is recorded after a stock count but happened before it, so it explains part of the count's difference.
   * This is the amount by which the lot's late entries exceed that difference, keyed by the log position of the count's
   * booking.
   */
  readonly excess?: Readonly<Record<number, Quantity>> | undefined;
  /** The log positions of the handovers that were cancelled. */
  readonly cancelled?: readonly number[];
  /** The transfers for which a keeper entered a buyer's weight that equals the offer. */
  readonly stated?: readonly TransferId[];
  readonly merged?: Pick<Entry, 'position' | 'occurredAt' | 'explains'> & { readonly into: LotId };
}

/** The log position of the entry that a step corrects or, if it corrects none, its own. */
const entryPositionOf = (step: Step): number => ('corrects' in step ? step.corrects : undefined) ?? step.position;

function toStep(event: Recorded<AnyLotEvent>, lot: HeldLot): Step | undefined {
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
        explains,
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
        explains,
        occurredAt,
      };
    }
    case 'LotSplit':
      return { ...signed, kind: 'split', change: negated(data.quantity), part: data.part };
    case 'LotPacked':
      return { ...signed, kind: 'packed' };
    case 'CustodyOffered':
      return { ...signed, kind: 'offered' };
    case 'OfferAccepted': {
      const { from, owner, transfer, material, frees, reserved: accounts = [] } = data;
      const { arrival = { arrived: lot.quantity }, occurredAt = instantOf(time) } = data;
      return {
        ...signed,
        kind: 'handed-over',
        transfer,
        material,
        occurredAt,
        giver: { owner, custodian: from },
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

function updateLateEntryExcess(before: History['excess'], { type, data }: AnyLotEvent): History['excess'] {
  if ((type !== 'LotMerged' && type !== 'QuantityBooked') || !data.explains) return before;
  const { position, change: explained } = data.explains;
  const earlier = before?.[position];
  const beyond = subtract(type === 'LotMerged' ? data.quantity : data.change, explained);
  return { ...before, [position]: earlier ? add(earlier, beyond) : beyond };
}

const historyFold: Fold<AnyLotEvent, History> = {
  name: 'lot-history',
  initial: { lot: lotFold.initial },
  evolve(before, event) {
    const lot = evolveLot(before.lot, event);
    if (lot.status === 'absent') return before;
    const changedLot = event.type === 'LotMerged' ? event.data.into : event.data.lot;
    const excess = changedLot === lot.lot ? updateLateEntryExcess(before.excess, event) : before.excess;
    if (event.data.lot !== lot.lot) return { ...before, lot, excess };
    const history = { ...before, lot, excess, ...(event.type === 'LotRegistered' && { registeredAt: event.position }) };
    if (event.type === 'LotMerged') {
      const { into, explains, occurredAt = instantOf(event.time) } = event.data;
      return { ...history, merged: { into, position: event.position, occurredAt, explains } };
    }
    if (event.type === 'TransferCancelled')
      return { ...history, cancelled: [...(history.cancelled ?? []), event.data.corrects] };
    if (event.type === 'WeightStated') return { ...history, stated: [...(history.stated ?? []), event.data.transfer] };
    const last = toStep(event, lot);
    return last ? { ...history, steps: { last, earlier: history.steps } } : history;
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

/**
 * Returns the step as an entry that can be corrected, if it is one. A handover where exactly the offered amount arrived
 * has no booking, so it becomes an entry with a loss of zero.
 */
function toCorrectableEntry(step: Step, corrections: readonly Entry[]): Entry | undefined {
  if ('cause' in step) return step;
  if (step.kind !== 'handed-over' || step.arrival.difference) return undefined;
  const { lot, position, at, by, giver, material, occurredAt, transfer, arrival } = step;
  const arrived = corrections
    .filter(({ passedOn }) => passedOn?.includes(position))
    .map(({ change }) => change)
    .reduce(add, arrival.arrived);
  const nothingLost = { kind: 'booked', cause: 'lost', change: { ...arrived, amount: '0' } } as const;
  return { lot, position, at, by, ...giver, material, occurredAt, ...nothingLost, weighed: { transfer, arrived } };
}

/** The part of a trail spent in one lot: the steps since the entry's material came into that lot. */
interface Leg {
  readonly lot: LotId;
  readonly start: Pick<Entry, 'position' | 'occurredAt' | 'explains'>;
  readonly steps: readonly Step[];
  readonly excess: History['excess'];
}

/** Whether a handover that booked no difference has a weight of its own all the same. */
function hasOwnWeight({ stated, position }: Handover, steps: readonly Step[]): boolean {
  const bookings = steps.filter((step) => 'cause' in step);
  // Earlier versions let a correction overwrite an equal weight. The amount is then no longer the buyer's.
  const wasOverwritten = bookings.some(({ passedOn }) => passedOn?.includes(position));
  if (stated === 'later' || (stated === 'on-arrival' && !wasOverwritten)) return true;
  return bookings.some(({ corrects }) => corrects === position);
}

function findMeasurement({ start, steps }: Leg, corrections: readonly Entry[]): Entry | undefined {
  const found = steps.find((step) => {
    if (step.kind === 'handed-over') return step.position > start.position && hasOwnWeight(step, corrections);
    if (!('cause' in step) || step.corrects !== undefined) return false;
    // Ignore a count that was entered late if it took place before the material came into this lot.
    return step.partOf?.kind === 'transfer' || (step.partOf?.kind === 'count' && step.occurredAt >= start.occurredAt);
  });
  return found && toCorrectableEntry(found, corrections);
}

/**
 * If the entry was recorded late and explains a stock count's difference, finds that count. The count may be of the
 * heap that the load was merged into, provided that the load's amount had not changed before the merge.
 */
function findExplainedCount(entry: Entry, legs: readonly Leg[], end: HeldLot): Trail['explained'] {
  const [own, heap] = legs;
  const leg = entry.kind === 'registered' && !own?.steps.some((step) => 'change' in step) ? heap : own;
  if (!leg?.start.explains) return undefined;
  const { position } = leg.start.explains;
  const nothing = { ...entry.change, amount: '0' };
  const rest = [...(end.differences ?? []), end.opening].find((one) => one?.position === position)?.change ?? nothing;
  return { lot: leg.lot, position, rest, excess: legs.map(({ excess }) => excess?.[position] ?? nothing).reduce(add) };
}

/** An entry, and everything that has since happened to its lot and to the heaps that the lot was merged into. */
export interface Trail {
  readonly entry: Entry;
  readonly since: readonly Step[];
  /**
   * The first measurement after the entry: a stock count or weighing on arrival that found a difference, or any weight
   * that a buyer gave. From then on the lot's amount comes from that measurement, not from the entry.
   */
  readonly measurement: Entry | undefined;
  /**
   * Set if the entry was recorded late and explains a stock count's difference. `rest` is the part of the difference
   * that is still unexplained. `excess` is the amount by which all late entries together exceed the difference.
   */
  readonly explained:
    | (Pick<Entry, 'lot' | 'position'> & { readonly rest: Quantity; readonly excess: Quantity })
    | undefined;
  /** The lot that has the material now. */
  readonly end: LotId;
  /** Whether the entry is a handover that was cancelled. */
  readonly isCancelled: boolean;
}

/** @param position The entry's log position. Defaults to the lot's registration. */
export function loadTrail(lot: LotId, position: number | undefined, load: Load): Trail | undefined {
  let history = load(historyFold, lotStream(lot));
  const start = position ?? history.registeredAt;
  const [first, ...later] = start === undefined ? [] : stepsSincePosition(history, start);
  if (!first || first.position !== start || !('occurredAt' in first)) return undefined;
  const isCancelled = history.cancelled?.includes(start) ?? false;
  const legs: Leg[] = [
    { lot, start: first, steps: first.kind === 'handed-over' ? [first, ...later] : later, excess: history.excess },
  ];
  for (let { merged } = history; merged; { merged } = history) {
    history = load(historyFold, lotStream(merged.into));
    legs.push({
      lot: merged.into,
      start: merged,
      steps: stepsSincePosition(history, merged.position),
      excess: history.excess,
    });
  }
  const since = legs.flatMap(({ steps }) => steps);
  const corrections = since.filter((step) => 'cause' in step).filter(({ corrects }) => corrects !== undefined);
  const entry = toCorrectableEntry(first, corrections);
  const end = history.lot;
  if (!entry || end.status === 'absent') return undefined;
  const [measurement] = legs.flatMap((leg) => findMeasurement(leg, corrections) ?? []);
  return { entry, since, measurement, explained: findExplainedCount(entry, legs, end), end: end.lot, isCancelled };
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
