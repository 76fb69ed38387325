// What has happened to each lot between handovers, and what was taken without right.
import { instantOf, isNegative, isPositive, negated, subtract, type Quantity, type Recorded } from '../../kernel/index.ts';
import { facts, temporal, view, type RowsOf } from '../../runtime/index.ts';
import type { Cause, MovementEvent, QuantityBooked } from '../movements/movement.events.ts';

/** Quantities are signed: negative when the lot has less afterwards. */
export type Change =
  | { readonly kind: 'splitOff' | 'splitFrom' | 'mergedInto' | 'mergedFrom'; readonly quantity: Quantity; readonly other: string }
  | { readonly kind: Cause | 'corrected' | 'recovered'; readonly quantity: Quantity; readonly operation?: string | undefined }
  | { readonly kind: 'moved'; readonly location: string };

const entry = { lot: 'text', owner: 'text', custodian: 'text', reason: 'text?', by: 'text', at: 'instant' } as const;

const tables = {
  change: facts({ ...entry, kind: 'text', change: 'json' }, [['lot'], ['lot', 'kind']]),
  theft: temporal({ ...entry, material: 'text', taken: 'json', missing: 'json' }),
  /** By position: correcting one of these changes what is missing, but not what was taken. */
  recovery: temporal({ lot: 'text' }),
};

type Rows = RowsOf<typeof tables>;

export const theftKey = (lot: string, owner: string): string => `${lot} ${owner}`;

function entryOf({ data, actor, time }: Recorded<MovementEvent>) {
  const { lot, owner, custodian, occurredAt = instantOf(time) } = data;
  return { lot, owner, custodian, reason: ('reason' in data && data.reason) || null, by: actor, at: occurredAt };
}

function note(rows: Rows, event: Recorded<MovementEvent>, change: Change, lot = event.data.lot): void {
  rows.change.add({ ...entryOf(event), lot, kind: change.kind, change });
}

function kindOf({ data: { cause, change, corrects } }: QuantityBooked) {
  if (corrects !== undefined) return 'corrected';
  return cause === 'taken' && isPositive(change) ? 'recovered' : cause;
}

/** Thefts from the same lot and owner add up. One that is struck out was never an incident. */
function noteTheft({ theft, recovery }: Rows, event: Recorded<QuantityBooked>): void {
  const { lot, owner, material, change, corrects } = event.data;
  const key = theftKey(lot, owner);
  const before = theft.current(key);
  if (!before) {
    if (isNegative(change)) theft.open(key, { ...entryOf(event), material, taken: negated(change), missing: negated(change) });
    return;
  }
  const [taken, missing] = [subtract(before.taken as Quantity, change), subtract(before.missing as Quantity, change)];
  const kind = kindOf(event);
  if (kind === 'recovered') recovery.open(String(event.position), { lot });
  if (recovery.current(String(corrects ?? event.position))) theft.change(key, { missing });
  else if (isPositive(taken)) theft.change(key, { ...(kind === 'taken' ? entryOf(event) : {}), taken, missing });
  else theft.close(key);
}

export const heapsView = view<MovementEvent>()({
  name: 'heaps',
  version: 1,
  tables,
  project: {
    LotSplit(event, rows) {
      const { lot, part, quantity } = event.data;
      note(rows, event, { kind: 'splitOff', quantity: negated(quantity), other: part });
      note(rows, event, { kind: 'splitFrom', quantity, other: lot }, part);
    },
    LotMerged(event, rows) {
      const { lot, into, quantity } = event.data;
      note(rows, event, { kind: 'mergedInto', quantity: negated(quantity), other: into });
      note(rows, event, { kind: 'mergedFrom', quantity, other: lot }, into);
    },
    QuantityBooked(event, rows) {
      note(rows, event, { kind: kindOf(event), quantity: event.data.change, operation: event.data.operation });
      if (event.data.cause === 'taken') noteTheft(rows, event);
    },
    LotMoved: (event, rows) => note(rows, event, { kind: 'moved', location: event.data.location }),
  },
});
