// Spots loads that are probably typing mistakes: over 40 tonnes net, or over a hundred times the material's usual load.
import { compare, convert, dimensionOf, inBaseUnit, multiplyQuantity, type Quantity, type Unit } from '#kernel';
import { loadsKey, type YardTables } from './yard.view.ts';

const HEAVIEST: Quantity = { amount: '40', unit: 'TNE' };
const TIMES_THE_USUAL = 100;
/** The minimum number of earlier loads needed to work out a usual load. */
const MIN_LOADS = 3;

export interface LoadLimit {
  /** The largest load that is recorded without asking for confirmation. */
  readonly limit: Quantity;
  /** The usual load, if the limit is based on it. */
  readonly usual?: Quantity;
}

/** The median of the latest loads. Unlike the mean, it is not skewed by a single typing mistake. */
export function medianRecentLoad(
  { loads }: Pick<YardTables, 'loads'>,
  material: string,
  unit: Unit,
): Quantity | undefined {
  const amounts = loads.get(loadsKey(material, unit))?.amounts ?? [];
  if (amounts.length < MIN_LOADS) return undefined;
  const base = inBaseUnit({ amount: '0', unit }).unit;
  return amounts.map((amount) => convert({ amount, unit: base }, unit)).toSorted(compare)[
    Math.floor((amounts.length - 1) / 2)
  ];
}

export function largestPlausibleLoad(unit: Unit, usual: Quantity | undefined): LoadLimit | undefined {
  const byHabit = usual && { limit: multiplyQuantity(usual, TIMES_THE_USUAL), usual };
  if (dimensionOf(unit) !== 'mass') return byHabit;
  return byHabit && compare(byHabit.limit, HEAVIEST) < 0 ? byHabit : { limit: convert(HEAVIEST, unit) };
}

/** The limit that a load exceeds, if any. */
export function findExceededLoadLimit(net: Quantity, usual: Quantity | undefined): LoadLimit | undefined {
  const found = largestPlausibleLoad(net.unit, usual);
  return found && compare(net, found.limit) > 0 ? found : undefined;
}
