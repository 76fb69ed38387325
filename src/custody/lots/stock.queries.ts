// Where the stock came from, and who holds it. It costs the same however many lots there are.
import {
  add,
  compare,
  dimensionOf,
  inProportion,
  isPositive,
  quantityOf,
  subtract,
  type Quantity,
  type Unit,
} from '#kernel';
import type { CustodyTables } from './material-custody.queries.ts';

/** So much of a material, from a source or with a holder. `end`: null for all others together. */
export interface Flow {
  readonly material: string;
  readonly end: string | null;
  readonly quantity: Quantity;
}

export interface Flows {
  /** By provenance, in kilograms. */
  readonly sources: readonly Flow[];
  /** By holder: those that were asked for; null for persons. */
  readonly holders: readonly Flow[];
  /** What has no mass, by material: never converted by assumption. */
  readonly unweighed: readonly { readonly material: string; readonly quantity: Quantity }[];
  /** Position of the last change to the sums. */
  readonly since: number;
}

/** Sources of a material that are told one by one; provenances are free text. */
const MOST = 500;

type StockTables = Pick<CustodyTables, 'stock' | 'holding' | 'source'>;
type StockRow = NonNullable<ReturnType<StockTables['stock']['get']>>;

const isMass = ({ unit }: { readonly unit: string }): boolean => dimensionOf(unit as Unit) === 'mass';

/** What of each material is not among the flows that were told. */
function rest(stock: readonly StockRow[], told: readonly Flow[]): Flow[] {
  const left = new Map(stock.map((row) => [row.material, quantityOf(row)]));
  for (const { material, quantity } of told) left.set(material, subtract(left.get(material) as Quantity, quantity));
  return [...left]
    .filter(([, { amount }]) => amount !== '0')
    .map(([material, quantity]) => ({ material, end: null, quantity }));
}

/** What has left the stock is taken from all sources of its material in proportion. */
function stillThere(stock: readonly StockRow[], sources: readonly Flow[]): Flow[] {
  const came = sources.filter(({ quantity }) => isPositive(quantity));
  const totals = new Map(
    [...Map.groupBy(came, ({ material }) => material)].map(([material, some]) => [material, massOfAll(some)]),
  );
  const held = new Map(stock.map((row) => [row.material, quantityOf(row)]));
  return came.flatMap((flow) => {
    const [left, total] = [held.get(flow.material), totals.get(flow.material)];
    if (!left || !total) return [];
    if (compare(left, total) >= 0) return flow;
    // The last source takes what rounding has left over.
    const quantity = compare(flow.quantity, total) === 0 ? left : inProportion(flow.quantity, left, total);
    held.set(flow.material, subtract(left, quantity));
    totals.set(flow.material, subtract(total, flow.quantity));
    return { ...flow, quantity };
  });
}

/** Position of the last change to the sums; 0 before the first. */
export const stockSince = ({ stock }: Pick<StockTables, 'stock'>): number =>
  Math.max(0, ...[...stock.scan()].map(({ since }) => since));

/** For who may see all lots. `holders`: registered parties and the community; what they do not have is with persons. */
export function flows({ stock, holding, source }: StockTables, holders: readonly string[]): Flows {
  const all = [...stock.scan()].filter(({ lots }) => lots > 0);
  const weighed = all.filter(isMass);
  const flowOf =
    (end: string) =>
    (row: StockRow | { readonly material: string; readonly amount: string; readonly unit: string }): Flow => ({
      material: row.material,
      end,
      quantity: quantityOf(row),
    });
  const sources = stillThere(
    weighed,
    source
      .list({ limit: MOST })
      .rows.filter(isMass)
      .map((row) => flowOf(row.provenance)(row)),
  );
  const held = holders.flatMap((holder) => [...holding.scan({ custodian: holder })].filter(isMass).map(flowOf(holder)));
  return {
    sources: [...sources, ...rest(weighed, sources)],
    holders: [...held, ...rest(weighed, held)],
    unweighed: all.filter((row) => !isMass(row)).map((row) => ({ material: row.material, quantity: quantityOf(row) })),
    since: stockSince({ stock }),
  };
}

/** Exact sum of some flows, in kilograms. */
export const massOfAll = (some: readonly Pick<Flow, 'quantity'>[]): Quantity =>
  some.reduce((sum, { quantity }) => add(sum, quantity), { amount: '0', unit: 'KGM' } as Quantity);
