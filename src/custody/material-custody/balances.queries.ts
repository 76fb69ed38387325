// Totals of lots by material: our stock, or what one party owns or holds.
import {
  add,
  dimensionOf,
  inBaseUnit,
  maySee,
  quantityOf,
  readsCommunity,
  subtract,
  type Quantity,
  type Viewer,
} from '#kernel';
import {
  LOTS_PER_TURN,
  matchesLotFilter,
  redactLot,
  scanVisibleLots,
  whoMaySeeLot,
  type LotFilter,
  type LotSearch,
} from './lots.queries.ts';
import { toPartyAudiences, type CustodyTables, type LotRow } from './material-custody.queries.ts';

export interface Balance {
  readonly material: string;
  /** Exact sum, in the dimension's base unit. */
  readonly quantity: Quantity;
  readonly lots: number;
}

export interface Balances {
  /** By material, in kilograms. */
  readonly balanced: readonly Balance[];
  /** Lots that are not measured by mass, summed by material and dimension. They are never converted to kilograms. */
  readonly unbalanced: readonly Balance[];
}

/** Sorts totals by material, and separates masses from other dimensions. */
function toBalances(sums: readonly Balance[]): Balances {
  const sortKeyOf = ({ material, quantity }: Balance): string => `${material}/${quantity.unit}`;
  const all = sums.toSorted((a, b) => (sortKeyOf(a) < sortKeyOf(b) ? -1 : 1));
  const isMass = ({ quantity }: Balance): boolean => dimensionOf(quantity.unit) === 'mass';
  return { balanced: all.filter(isMass), unbalanced: all.filter((sum) => !isMass(sum)) };
}

type SumTables = Pick<
  CustodyTables,
  'typedBy' | 'lot' | 'material' | 'stock' | 'holder' | 'holding' | 'outside' | 'outsider'
>;

/**
 * Whether a total is our stock, which is all that no outside party owns. A sold lot stays on the books under its buyer's
 * name, so it counts only for a reader who asks about a party, or who is outside the community.
 */
export const isAboutOurStock = (viewer: Viewer, { owner, custodian }: LotFilter): boolean =>
  readsCommunity(viewer) && owner === undefined && custodian === undefined;

/** Returns whether a lot counts in the totals that the viewer asked for. */
const createStockTest = ({ outsider }: Pick<SumTables, 'outsider'>, viewer: Viewer, asked: LotFilter) =>
  isAboutOurStock(viewer, asked) ? ({ owner }: LotRow) => !outsider.get(owner) : () => true;

function withoutOutsiders({ outside }: SumTables, { balanced, unbalanced }: Balances): Balances {
  const owned = new Map([...outside.scan({ claim: 'owned' })].map((row) => [`${row.material} ${row.unit}`, row]));
  const subtractTheirs = (sum: Balance): Balance[] => {
    const theirs = owned.get(`${sum.material} ${sum.quantity.unit}`);
    if (!theirs) return [sum];
    const lots = sum.lots - theirs.lots;
    return lots === 0 ? [] : [{ ...sum, lots, quantity: subtract(sum.quantity, quantityOf(theirs)) }];
  };
  return { balanced: balanced.flatMap(subtractTheirs), unbalanced: unbalanced.flatMap(subtractTheirs) };
}

/** A holder's representatives see all of its lots, so its totals tell them nothing more. */
const canUseStoredTotals = (viewer: Viewer, { search, owner, place, custodian }: LotSearch): boolean =>
  maySee(viewer, ['community', ...toPartyAudiences(custodian ?? null)]) &&
  search === undefined &&
  owner === undefined &&
  place === undefined;

/**
 * Reads the view's running totals for the whole stock or one party. Undefined if the lots have to be added up instead.
 */
function readStoredBalances(
  { stock, holder, holding }: SumTables,
  viewer: Viewer,
  asked: LotSearch,
): Balances | undefined {
  const { custodian, material } = asked;
  if (!canUseStoredTotals(viewer, asked) || (custodian !== undefined && !holder.get(custodian))) return undefined;
  const rows = [...(custodian === undefined ? stock.scan() : holding.scan({ custodian }))].filter(
    (row) => row.lots > 0 && (material ?? row.material) === row.material,
  );
  return toBalances(rows.map((row) => ({ material: row.material, quantity: quantityOf(row), lots: row.lots })));
}

/** How many lots match a filter, for members. Undefined if finding out would mean reading them all. */
export function countLotsIfCheap(tables: SumTables, viewer: Viewer, asked: LotSearch): number | undefined {
  if (!maySee(viewer, ['community'])) return undefined;
  const sums = readStoredBalances(tables, viewer, asked);
  if (sums) return [...sums.balanced, ...sums.unbalanced].reduce((count, sum) => count + sum.lots, 0);
  const { custodian, material } = asked;
  return custodian && !material && canUseStoredTotals(viewer, asked) ? tables.lot.count({ custodian }) : undefined;
}

/**
 * Totals the matching lots that the viewer may see. If the view has no running total for the filter, it reads every lot
 * and yields regularly so that other work can run. Pausing is safe, because the view is read as of a fixed position.
 */
export function* sumBalances(tables: SumTables, viewer: Viewer, asked: LotSearch = {}): Generator<void, Balances> {
  const stored = readStoredBalances(tables, viewer, asked);
  if (stored) return isAboutOurStock(viewer, asked) ? withoutOutsiders(tables, stored) : stored;
  return yield* addUpLots(scanVisibleLots(tables, viewer, asked), createStockTest(tables, viewer, asked));
}

/**
 * Filters the given lots to those that match and are visible, and totals them. Yields regularly, like `sumBalances`.
 */
export function* filterAndSumLots(
  tables: Pick<SumTables, 'outsider' | 'typedBy'>,
  given: Iterable<LotRow>,
  viewer: Viewer,
  filter: LotFilter,
): Generator<void, { rows: LotRow[]; sums: Balances }> {
  const rows: LotRow[] = [];
  let read = 0;
  for (const row of given) {
    if (++read % LOTS_PER_TURN === 0) yield;
    if (matchesLotFilter(filter, row) && maySee(viewer, whoMaySeeLot(row))) rows.push(redactLot(tables, viewer, row));
  }
  return {
    rows,
    sums: yield* addUpLots(
      rows.map((row) => [row, true]),
      createStockTest(tables, viewer, filter),
    ),
  };
}

function* addUpLots(
  seen: Iterable<readonly [row: LotRow, isAsked: boolean]>,
  counts: (row: LotRow) => boolean,
): Generator<void, Balances> {
  const sums = new Map<string, Balance>();
  let read = 0;
  for (const [row, isAsked] of seen) {
    read += 1;
    if (read % LOTS_PER_TURN === 0) yield;
    if (!isAsked || !counts(row)) continue;
    const { material } = row;
    const quantity = inBaseUnit(quantityOf(row));
    const key = `${material}/${quantity.unit}`;
    const before = sums.get(key);
    sums.set(key, {
      material,
      quantity: before ? add(before.quantity, quantity) : quantity,
      lots: (before?.lots ?? 0) + 1,
    });
  }
  return toBalances([...sums.values()]);
}

/** Runs `sumBalances` to the end without pausing. */
export function sumBalancesSync(...args: Parameters<typeof sumBalances>): Balances {
  const steps = sumBalances(...args);
  for (;;) {
    const { done, value } = steps.next();
    if (done) return value;
  }
}
