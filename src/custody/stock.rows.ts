// What is in stock: how much there is of what, who holds it, and where it came from. Kept up with every change of a lot, so that nobody has to add up lots
// to see it.
import { add, inBaseUnit, negated, subtract, type Quantity, type Unit } from '../kernel/index.ts';
import { temporal, type RowsOf } from '../runtime/index.ts';

/** An exact sum in the base unit of its dimension, and of how many lots. */
const summed = { material: 'text', amount: 'text', unit: 'text', lots: 'integer' } as const;

export const stockTables = {
  /** By material and unit. It counts every change, and stays when no lot is left: what was worked out of the other tables holds until it changes. */
  stock: temporal({ ...summed, changes: 'integer' }),
  /** By custodian, material and unit: what it has. */
  holding: temporal({ ...summed, custodian: 'text' }, [['custodian']]),
  /** By material, unit and provenance, of all that was taken in. */
  source: temporal({ ...summed, provenance: 'text' }),
};

type Rows = RowsOf<typeof stockTables>;

/** A lot, as far as it adds to the stock. */
interface Stocked {
  readonly material: string;
  readonly amount: string;
  readonly unit: string;
  readonly custodian: string;
}

const baseOf = ({ amount, unit }: Stocked): Quantity => inBaseUnit({ amount, unit: unit as Unit });
const countOf = ({ amount }: Stocked): number => (amount === '0' ? 0 : 1);
const plus = (sum: { readonly amount: string }, change: Quantity): string => add(change, { amount: sum.amount, unit: change.unit }).amount;

function hold({ holding }: Rows, { custodian, material }: Stocked, change: Quantity, lots: number): void {
  const key = `${custodian} ${material} ${change.unit}`;
  const before = holding.current(key);
  if (!before) holding.open(key, { material, ...change, lots, custodian });
  else if (before.lots + lots === 0) holding.close(key);
  else holding.change(key, { amount: plus(before, change), lots: before.lots + lots });
}

/** A lot has another amount, or another custodian. A new lot had the amount zero before. */
export function restocked(rows: Rows, before: Stocked, after: Stocked): void {
  if (before.amount === '0' && after.amount === '0') return;
  const has = baseOf(after);
  const had = before.amount === after.amount ? has : baseOf(before);
  const [change, lots] = [subtract(has, had), countOf(after) - countOf(before)];
  if (before.custodian === after.custodian) hold(rows, after, change, lots);
  else {
    hold(rows, before, negated(had), -1);
    hold(rows, after, has, 1);
  }
  const key = `${after.material} ${has.unit}`;
  const sum = rows.stock.current(key);
  if (sum) rows.stock.change(key, { amount: plus(sum, change), lots: sum.lots + lots, changes: sum.changes + 1 });
  else rows.stock.open(key, { material: after.material, ...change, lots, changes: 0 });
}

/** So much more has come from a source, or by a correction less. */
export function sourced({ source }: Rows, { material, provenance }: { readonly material: string; readonly provenance: string }, quantity: Quantity, lots = 0): void {
  const change = inBaseUnit(quantity);
  const key = `${material} ${change.unit} ${provenance}`;
  const before = source.current(key);
  if (before) source.change(key, { amount: plus(before, change), lots: before.lots + lots });
  else source.open(key, { material, ...change, lots, provenance });
}
