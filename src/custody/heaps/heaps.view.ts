// The view of thefts, and of the lots that contain several loads.
import { instantOf, isNegative, isPositive, negated, subtract, type Quantity, type Recorded } from '#kernel';
import { json, temporal, view, type RowsOf } from '#runtime';
import type { MovementEvent, QuantityBooked } from '../lot-state/movement.events.ts';

const tables = {
  /** Lots with more than one load in them. */
  mixed: temporal({}),
  theft: temporal({
    lot: 'text',
    owner: 'text',
    custodian: 'text',
    reason: 'text?',
    by: 'text',
    at: 'instant',
    material: 'text',
    taken: json<Quantity>(),
    missing: json<Quantity>(),
  }),
  /** Recoveries, keyed by log position. Correcting a recovery changes the amount missing, but not the amount taken. */
  recovery: temporal({ lot: 'text' }),
};

type Rows = RowsOf<typeof tables>;

export const theftKey = (lot: string, owner: string): string => `${lot} ${owner}`;

function toTheftColumns({ data, actor, time }: Recorded<QuantityBooked>) {
  const { lot, owner, custodian, occurredAt = instantOf(time) } = data;
  return { lot, owner, custodian, reason: data.reason || null, by: actor, at: occurredAt };
}

/** Thefts from the same lot and owner are added up in one row. The row is removed if they are all struck out. */
function projectTheft({ theft, recovery }: Rows, event: Recorded<QuantityBooked>): void {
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
  if (isNew && isPositive(change)) recovery.open(String(event.position), { lot });
  if (recovery.current(String(corrects ?? event.position))) theft.change(key, { missing });
  else if (isPositive(taken)) theft.change(key, { ...(isNew ? toTheftColumns(event) : {}), taken, missing });
  else theft.close(key);
}

export const heapsView = view<MovementEvent>()({
  name: 'heaps',
  version: 3,
  tables,
  project: {
    LotSplit({ data: { lot, part } }, { mixed }) {
      if (mixed.current(lot)) mixed.open(part, {});
    },
    LotMerged({ data: { into, afterLoan } }, { mixed }) {
      if (afterLoan === undefined && !mixed.current(into)) mixed.open(into, {});
    },
    QuantityBooked(event, rows) {
      if (event.data.cause === 'taken') projectTheft(rows, event);
    },
  },
});
