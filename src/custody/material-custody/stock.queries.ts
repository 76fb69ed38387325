// Queries for where the stock came from and who holds it. They read running totals, so the cost does not grow with the
// number of lots.
import { add, compare, dimensionOf, scaleInProportion, isPositive, quantityOf, subtract, type Quantity } from '#kernel';
import type { CustodyTables } from './material-custody.queries.ts';

/** An amount of a material. `end` is its source or holder, or null for all the rest combined. */
interface Flow {
  readonly material: string;
  readonly end: string | null;
  readonly quantity: Quantity;
}

interface Flows {
  /** By provenance, in kilograms. */
  readonly sources: readonly Flow[];
  /** Totals for each requested holder. The total with a null `end` is held by individuals. */
  readonly holders: readonly Flow[];
  /** Totals of the stock that is not measured by mass, by material. They are never converted to kilograms. */
  readonly unweighed: readonly { readonly material: string; readonly quantity: Quantity }[];
}

/** The most source totals to list separately. Provenances are free text, so there can be many. */
const MAX_SOURCES = 500;

type StockTables = Pick<CustodyTables, 'stock' | 'holding' | 'source'>;
type StockRow = Quantity & { readonly material: string };

const isMass = ({ unit }: Quantity): boolean => dimensionOf(unit) === 'mass';

const toFlow = (row: StockRow, end: string): Flow => ({ material: row.material, end, quantity: quantityOf(row) });

/** The remainder of each material that the listed flows do not cover. */
function remainderFlows(stock: readonly StockRow[], listed: readonly Flow[]): Flow[] {
  const left = new Map(stock.map((row) => [row.material, quantityOf(row)]));
  for (const { material, quantity } of listed) left.set(material, subtract(left.get(material) as Quantity, quantity));
  return [...left]
    .filter(([, { amount }]) => amount !== '0')
    .map(([material, quantity]) => ({ material, end: null, quantity }));
}

/**
 * The source totals cover everything ever taken in. This scales them down to the current stock, by deducting the
 * material that has left from all sources in proportion.
 */
function scaleSourcesToStock(stock: readonly StockRow[], sources: readonly Flow[]): Flow[] {
  const came = sources.filter(({ quantity }) => isPositive(quantity));
  const totals = new Map(
    [...Map.groupBy(came, ({ material }) => material)].map(([material, some]) => [material, totalMassOfFlows(some)]),
  );
  const held = new Map(stock.map((row) => [row.material, quantityOf(row)]));
  return came.flatMap((flow) => {
    const left = held.get(flow.material);
    const total = totals.get(flow.material);
    if (!left || !total) return [];
    if (compare(left, total) >= 0) return flow;
    // The last source gets the rounding remainder.
    const quantity = compare(flow.quantity, total) === 0 ? left : scaleInProportion(flow.quantity, left, total);
    held.set(flow.material, subtract(left, quantity));
    totals.set(flow.material, subtract(total, flow.quantity));
    return { ...flow, quantity };
  });
}

/**
 * The stock by source and by holder. Only for viewers who may see all lots. `holders` lists the community and the
 * registered parties; the rest is held by individuals.
 */
export function stockFlows({ stock, holding, source }: StockTables, holders: readonly string[]): Flows {
  const all = [...stock.scan()].filter(({ lots }) => lots > 0);
  const weighed = all.filter(isMass);
  const sources = scaleSourcesToStock(
    weighed,
    source
      .list({ limit: MAX_SOURCES })
      .rows.filter(isMass)
      .map((row) => toFlow(row, row.provenance)),
  );
  const held = holders.flatMap((holder) =>
    [...holding.scan({ custodian: holder })].filter(isMass).map((row) => toFlow(row, holder)),
  );
  return {
    sources: [...sources, ...remainderFlows(weighed, sources)],
    holders: [...held, ...remainderFlows(weighed, held)],
    unweighed: all.filter((row) => !isMass(row)).map((row) => ({ material: row.material, quantity: quantityOf(row) })),
  };
}

/** The exact sum of the flows, in kilograms. */
export const totalMassOfFlows = (some: readonly Pick<Flow, 'quantity'>[]): Quantity =>
  some.map(({ quantity }) => quantity).reduce((sum, one) => add(sum, one), { amount: '0', unit: 'KGM' });
