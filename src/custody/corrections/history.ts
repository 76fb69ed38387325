// A lot's history, as far as corrections need it: its entries, and the acts that came to rest on them.
import type { PartyId } from '../../community/index.ts';
import { add, instantOf, negated, type Fold, type Instant, type Quantity, type Recorded } from '../../kernel/index.ts';
import type { Load } from '../../runtime/index.ts';
import { lotStream, type ClauseInForce, type LotId, type TransferId } from '../lots/lot.events.ts';
import type { AnyLotEvent } from '../lots/lot.ts';
import type { Booking, Cause } from '../movements/movement.events.ts';

interface Signed {
  readonly lot: LotId;
  readonly position: number;
  readonly at: Instant;
  readonly by: string;
  /** After the step. */
  readonly owner: PartyId;
  readonly custodian: PartyId;
}

/** An amount that was put on the books, or taken off them. */
export interface Entry extends Signed {
  readonly kind: 'registered' | 'booked';
  readonly material: string;
  readonly cause: Cause;
  readonly change: Quantity;
  readonly occurredAt: Instant;
  readonly partOf?: Booking['partOf'];
  readonly corrects?: number | undefined;
  /** For a difference found on arrival, and for corrections of that weight. */
  readonly weighed?: Booking['reweighed'];
  readonly sharedOut?: readonly (ClauseInForce & { readonly since: number })[] | undefined;
}

export type Step =
  | Entry
  | (Signed & { readonly kind: 'split'; readonly change: Quantity; readonly part: LotId })
  /** `accounts`: the quotas and shares that it counted against. */
  | (Signed & { readonly kind: 'handed-over'; readonly transfer: TransferId; readonly accounts: readonly string[] })
  | (Signed & { readonly kind: 'offered' | 'packed' | 'passed' });

/** Newest first, and linked, so that a step costs the same however old a heap is. */
interface Steps {
  readonly last: Step;
  readonly earlier: Steps | undefined;
}

interface History {
  readonly lot?: LotId;
  readonly registeredAt?: number;
  readonly steps?: Steps;
  readonly merged?: { readonly into: LotId; readonly position: number; readonly occurredAt: Instant };
}

function stepOf({ type, data, position, time, actor }: Recorded<AnyLotEvent>): Step | undefined {
  const signed = ({ owner, custodian }: Pick<Signed, 'owner' | 'custodian'>): Signed =>
    ({ lot: data.lot, position, at: instantOf(time), by: actor, owner, custodian });
  switch (type) {
    case 'LotRegistered': {
      const { material, cause = 'intake', quantity, sharedOut, occurredAt = instantOf(time) } = data;
      return { ...signed(data), kind: 'registered', material, cause, change: quantity, sharedOut, occurredAt };
    }
    case 'QuantityBooked': {
      const { material, cause, change, partOf, corrects, left, reweighed, occurredAt = instantOf(time) } = data;
      const weighed = partOf?.kind === 'transfer' ? { transfer: partOf.id, arrived: left } : reweighed;
      return { ...signed(data), kind: 'booked', material, cause, change, partOf, corrects, weighed, occurredAt };
    }
    case 'LotSplit':
      return { ...signed(data), kind: 'split', change: negated(data.quantity), part: data.part };
    case 'LotPacked':
      return { ...signed(data), kind: 'packed' };
    case 'CustodyOffered':
      return { ...signed({ owner: data.owner, custodian: data.from }), kind: 'offered' };
    case 'OfferAccepted': {
      const { to, passes, owner, transfer, reserved: accounts = [] } = data;
      return { ...signed({ owner: passes === 'custody' ? owner : to, custodian: to }), kind: 'handed-over', transfer, accounts };
    }
    case 'CustodyEntrusted':
      return { ...signed({ owner: data.owner, custodian: data.community }), kind: 'passed' };
    case 'CustodyReturned':
      return { ...signed({ owner: data.owner, custodian: data.person }), kind: 'passed' };
    case 'OwnershipGivenUp':
      return { ...signed({ owner: data.community, custodian: data.custodian }), kind: 'passed' };
    default:
      return undefined;
  }
}

function begun({ type, data, position }: Recorded<AnyLotEvent>): History {
  if (type === 'LotRegistered') return { lot: data.lot, registeredAt: position };
  return type === 'LotSplit' ? { lot: data.part } : {};
}

const historyFold: Fold<AnyLotEvent, History> = {
  name: 'lot-history',
  initial: {},
  evolve(before, event) {
    const history = before.lot === undefined ? begun(event) : before;
    if (event.data.lot !== history.lot) return history;
    if (event.type === 'LotMerged') {
      const { into, occurredAt = instantOf(event.time) } = event.data;
      return { ...history, merged: { into, position: event.position, occurredAt } };
    }
    const last = stepOf(event);
    return last ? { ...history, steps: { last, earlier: history.steps } } : history;
  },
};

function stepsFrom({ steps }: History, position: number): Step[] {
  const found = [];
  for (let next = steps; next && next.last.position >= position; next = next.earlier) found.push(next.last);
  return found.toReversed();
}

/** A count that is entered late says nothing about what happened after the counting. */
const measurementIn = (steps: readonly Step[], { occurredAt }: Pick<Entry, 'occurredAt'>): Entry | undefined =>
  steps
    .filter((step) => 'cause' in step)
    .find((step) => step.partOf?.kind === 'transfer' || (step.partOf?.kind === 'count' && step.occurredAt >= occurredAt));

/** An entry, and what has happened since to its lot and to the heaps that the lot went into. */
export interface Trail {
  readonly entry: Entry;
  readonly since: readonly Step[];
  /** The first count or weighing on arrival to find a difference. From then on, the lot's amount no longer depends on the entry. */
  readonly measurement: Entry | undefined;
  /** The lot that has the material now. */
  readonly end: LotId;
}

/** @param position of the entry; without one, the lot's registration */
export function loadTrail(lot: LotId, position: number | undefined, load: Load): Trail | undefined {
  let history = load(historyFold, lotStream(lot));
  const start = position ?? history.registeredAt;
  const [entry, ...own] = start === undefined ? [] : stepsFrom(history, start);
  if (!entry || entry.position !== start || !('cause' in entry)) return undefined;
  const since = [own];
  let measurement = measurementIn(own, entry);
  for (let { merged } = history; merged; { merged } = history) {
    history = load(historyFold, lotStream(merged.into));
    const steps = stepsFrom(history, merged.position);
    since.push(steps);
    measurement ??= measurementIn(steps, merged);
  }
  return { entry, since: since.flat(), measurement, end: history.lot ?? lot };
}

/** The handover, if the entry is a difference found on arrival. `arrived` is as last corrected. */
export function arrivalOf({ entry, since }: Trail) {
  const acceptance = since.find((step) => step.kind === 'handed-over');
  if (!entry.weighed || entry.corrects !== undefined || !acceptance) return undefined;
  const corrected = since.filter((step) => 'cause' in step).findLast((step) => step.corrects === entry.position && step.weighed);
  // Only the split of a refused part comes between the difference and the acceptance.
  const refused = since[0]?.kind === 'split' ? negated(since[0].change) : undefined;
  return { ...(corrected?.weighed ?? entry.weighed), refused, receiver: acceptance.custodian };
}

/** The party whose entry it is. */
export const partyOf = (trail: Trail): PartyId => arrivalOf(trail)?.receiver ?? trail.entry.custodian;

/** What each step that changed a quantity comes to after its corrections, by position. */
export function correctedChanges({ entry, since }: Trail): ReadonlyMap<number, Quantity> {
  const changes = new Map<number, Quantity>();
  for (const step of [entry, ...since]) {
    if (!('change' in step)) continue;
    const position = ('corrects' in step ? step.corrects : undefined) ?? step.position;
    const before = changes.get(position);
    changes.set(position, before ? add(before, step.change) : step.change);
  }
  return changes;
}
