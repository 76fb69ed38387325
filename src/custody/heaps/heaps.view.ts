// The view of thefts, and of the lots that contain several loads.
import { add, instantOf, isNegative, isPositive, negated, subtract, type Quantity, type Recorded } from '#kernel';
import { json, temporal, view, type RowsOf } from '#runtime';
import type { MovementEvent, QuantityBooked } from '../lot-state/movement.events.ts';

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

export const heapsView = view<MovementEvent>()({
  name: 'heaps',
  version: 4,
  tables,
  project: {
    LotSplit({ data: { lot, part } }, { mixed }) {
      if (mixed.current(lot)) mixed.open(part, {});
    },
    LotMerged({ data: { into, afterLoan } }, { mixed }) {
      if (afterLoan === undefined && !mixed.current(into)) mixed.open(into, {});
    },
    QuantityBooked(event, rows) {
      if (event.data.cause !== 'taken') return;
      projectBooking(rows, event);
      projectTheft(rows, event);
    },
  },
});
