// The view of thefts, of the lots that contain several loads, and of heaps that were emptied.
import { add, instantOf, isNegative, isPositive, negated, subtract, type Quantity, type Recorded } from '#kernel';
import { facts, json, temporal, view, type RowsOf } from '#runtime';
import type { LotSplit, MovementEvent, QuantityBooked } from '../lot-state/movement.events.ts';

const bookedColumns = {
  lot: 'text',
  owner: 'text',
  custodian: 'text',
  reason: 'text?',
  by: 'text',
  at: 'instant',
} as const;

const tables = {
  /** Lots with more than one load in them. */
  mixed: temporal({}),
  /** Lots that were split off another, and have not taken a load since. */
  part: temporal({}),
  /** Each time that a heap was left with nothing. It may have been filled again since. */
  emptying: facts({ lot: 'text', custodian: 'text', occurredAt: 'instant', recordedAt: 'instant' }, [
    ['custodian'],
    ['lot'],
  ]),
  theft: temporal({
    ...bookedColumns,
    material: 'text',
    taken: json<Quantity>(),
    missing: json<Quantity>(),
  }),
  /** Each theft and recovery, keyed by log position. `change` includes its corrections. */
  booking: temporal({ ...bookedColumns, material: 'text', change: json<Quantity>(), isRecovery: 'boolean' }, [['lot']]),
};

type Rows = RowsOf<typeof tables>;

export const theftKey = (lot: string, owner: string): string => `${lot} ${owner}`;

function toTheftColumns({ data, actor, time }: Recorded<QuantityBooked>) {
  const { lot, owner, custodian, occurredAt = instantOf(time) } = data;
  return { lot, owner, custodian, reason: data.reason || null, by: actor, at: occurredAt };
}

function projectBooking({ booking }: Rows, event: Recorded<QuantityBooked>): void {
  const { material, change, corrects } = event.data;
  const key = String(corrects ?? event.position);
  const before = booking.current(key);
  if (before) booking.change(key, { change: add(before.change, change) });
  else booking.open(key, { ...toTheftColumns(event), material, change, isRecovery: isPositive(change) });
}

/**
 * Thefts from the same lot and owner are added up in one row. The row is removed if they are all struck out. Correcting
 * a recovery changes the amount missing, but not the amount taken.
 */
function projectTheft({ theft, booking }: Rows, event: Recorded<QuantityBooked>): void {
  const { lot, owner, material, change, corrects } = event.data;
  const key = theftKey(lot, owner);
  const before = theft.current(key);
  if (!before) {
    if (isNegative(change))
      theft.open(key, { ...toTheftColumns(event), material, taken: negated(change), missing: negated(change) });
    return;
  }
  const taken = subtract(before.taken, change);
  const missing = subtract(before.missing, change);
  const isNew = corrects === undefined;
  if (booking.cell(String(corrects ?? event.position), 'isRecovery')) theft.change(key, { missing });
  else if (isPositive(taken)) theft.change(key, { ...(isNew ? toTheftColumns(event) : {}), taken, missing });
  else theft.close(key);
}

/** Whether the lot was never a heap: a load that is struck out, a run's rejects, or a part that was split off to go. */
function isSpentWith({ part }: Rows, { lot, cause, partOf, corrects }: QuantityBooked['data']): boolean {
  if (partOf?.kind === 'count') return false;
  const isRejects = partOf?.kind === 'run' && cause === 'disposed';
  const isStolenPart = cause === 'taken' && corrects !== undefined;
  return cause === 'intake' || cause === 'made' || isRejects || isStolenPart || part.current(lot) !== undefined;
}

function projectEmptying({ emptying }: Rows, { data, time }: Recorded<LotSplit | QuantityBooked>): void {
  const recordedAt = instantOf(time);
  const { lot, custodian, occurredAt = recordedAt } = data;
  emptying.add({ lot, custodian, occurredAt, recordedAt });
}

export const heapsView = view<MovementEvent>()({
  name: 'heaps',
  version: 5,
  tables,
  project: {
    LotSplit(event, rows) {
      const { lot, part, left } = event.data;
      if (rows.mixed.current(lot)) rows.mixed.open(part, {});
      rows.part.put(part, {});
      if (!isPositive(left)) projectEmptying(rows, event);
    },
    LotMerged({ data: { into, afterLoan } }, { mixed, part }) {
      if (afterLoan === undefined && !mixed.current(into)) mixed.open(into, {});
      if (part.current(into)) part.close(into);
    },
    QuantityBooked(event, rows) {
      if (!isPositive(event.data.left) && !isSpentWith(rows, event.data)) projectEmptying(rows, event);
      if (event.data.cause !== 'taken') return;
      projectBooking(rows, event);
      projectTheft(rows, event);
    },
  },
});
