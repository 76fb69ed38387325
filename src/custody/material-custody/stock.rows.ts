// Running totals of the stock by material, holder and source. They are updated whenever a lot changes, so that reading
// them needs no scan of the lots.
import { add, inBaseUnit, negated, subtract, type Quantity, type Unit } from '#kernel';
import { oneOf, temporal, type RowsOf } from '#runtime';
import { departureTables } from './departure.rows.ts';

/** The columns of a total: an exact sum in the base unit, and the number of lots in it. */
const totalColumns = { material: 'text', amount: 'text', unit: oneOf<Unit>(), lots: 'integer' } as const;

export const stockTables = {
  /**
   * The total of each material, keyed by material and unit. `changes` goes up on every change, so that the yard can
   * offer the most used materials first. Rows are never removed.
   */
  stock: temporal({ ...totalColumns, changes: 'integer' }),
  /**
   * The parties that get running totals: the community and registered parties. There are many individual members, each
   * with few lots, so their totals are added up on demand.
   */
  holder: temporal({}),
  /** Each holder's total, keyed by holder, material and unit. */
  holding: temporal({ ...totalColumns, custodian: 'text' }, [['custodian']]),
  ...departureTables,
  /**
   * Totals of the material that outside parties own (claim `owned`), or hold without owning (claim `held`). Keyed by
   * claim, material and unit.
   */
  outside: temporal({ ...totalColumns, claim: oneOf<OutsideClaim>() }, [['claim']]),
  /** Totals of everything ever taken in, keyed by material, unit and provenance. */
  source: temporal({ ...totalColumns, provenance: 'text' }),
};

type Rows = RowsOf<typeof stockTables>;

/** The fields of a lot that the stock totals depend on. */
export interface StockFields extends Quantity {
  readonly material: string;
  readonly custodian: string;
  readonly owner: string;
}

const toBaseQuantity = ({ amount, unit }: Quantity): Quantity => inBaseUnit({ amount, unit });
const countIfNotEmpty = ({ amount }: Quantity): number => (amount === '0' ? 0 : 1);
const addToTotal = (sum: { readonly amount: string }, change: Quantity): string =>
  add(change, { amount: sum.amount, unit: change.unit }).amount;

function adjustHolderTotal(
  { holder, holding }: Rows,
  { custodian, material }: Pick<StockFields, 'custodian' | 'material'>,
  change: Quantity,
  lots: number,
): void {
  if (!holder.current(custodian)) return;
  const key = `${custodian} ${material} ${change.unit}`;
  const amount = holding.cell(key, 'amount');
  const before = holding.cell(key, 'lots') ?? 0;
  if (amount === undefined) holding.open(key, { material, amount: change.amount, unit: change.unit, lots, custodian });
  else if (before + lots === 0) holding.close(key);
  else holding.change(key, { amount: addToTotal({ amount }, change), lots: before + lots });
}

type OutsideClaim = 'owned' | 'held';

function classifyOutsiderClaim({ outsider }: Rows, { owner, custodian }: StockFields): OutsideClaim | undefined {
  if (outsider.current(owner)) return 'owned';
  return outsider.current(custodian) ? 'held' : undefined;
}

function adjustOutsideTotal(rows: Rows, lot: StockFields, change: Quantity, lots: number): void {
  const claim = classifyOutsiderClaim(rows, lot);
  if (!claim) return;
  const key = `${claim} ${lot.material} ${change.unit}`;
  const sum = rows.outside.current(key);
  if (!sum) rows.outside.open(key, { material: lot.material, ...change, lots, claim });
  else if (sum.lots + lots === 0) rows.outside.close(key);
  else rows.outside.change(key, { amount: addToTotal(sum, change), lots: sum.lots + lots });
}

/** Updates the totals when a lot's owner or custodian changes. */
export function updateTotalsForHandover(rows: Rows, before: StockFields, after: StockFields): void {
  moveBetweenHolderTotals(rows, before, after.custodian);
  if (before.amount === '0' || classifyOutsiderClaim(rows, before) === classifyOutsiderClaim(rows, after)) return;
  adjustOutsideTotal(rows, before, negated(toBaseQuantity(before)), -1);
  adjustOutsideTotal(rows, after, toBaseQuantity(after), 1);
}

/** Updates the totals when a lot's amount changes. For a new lot, pass zero as the previous amount. */
export function updateTotalsForAmount(rows: Rows, before: Quantity, after: StockFields): void {
  if (before.amount === '0' && after.amount === '0') return;
  const change = subtract(toBaseQuantity(after), toBaseQuantity(before));
  const lots = countIfNotEmpty(after) - countIfNotEmpty(before);
  adjustHolderTotal(rows, after, change, lots);
  adjustOutsideTotal(rows, after, change, lots);
  const key = `${after.material} ${change.unit}`;
  const sum = rows.stock.current(key);
  if (sum) rows.stock.change(key, { amount: addToTotal(sum, change), lots: sum.lots + lots, changes: sum.changes + 1 });
  else rows.stock.open(key, { material: after.material, ...change, lots, changes: 0 });
}

/** Moves a lot's amount from the old custodian's total to the new one's. */
function moveBetweenHolderTotals(rows: Rows, lot: StockFields, custodian: string): void {
  if (lot.amount === '0' || !(rows.holder.current(lot.custodian) ?? rows.holder.current(custodian))) return;
  const { material } = lot;
  const quantity = toBaseQuantity(lot);
  adjustHolderTotal(rows, lot, negated(quantity), -1);
  adjustHolderTotal(rows, { material, custodian }, quantity, 1);
  const key = `${material} ${quantity.unit}`;
  rows.stock.change(key, { changes: (rows.stock.cell(key, 'changes') ?? 0) + 1 });
}

/** Adds a quantity to a source's total. The quantity can be negative for a correction. */
export function adjustSourceTotal(
  { source }: Rows,
  { material, provenance }: { readonly material: string; readonly provenance: string },
  quantity: Quantity,
  lots = 0,
): void {
  const change = inBaseUnit(quantity);
  const key = `${material} ${change.unit} ${provenance}`;
  const before = source.current(key);
  if (before && before.lots + lots === 0) source.close(key);
  else if (before) source.change(key, { amount: addToTotal(before, change), lots: before.lots + lots });
  else source.open(key, { material, ...change, lots, provenance });
}
