// Adds up amounts and counts, for the view's totals and for a party together with its affiliates.
import { add, inBaseUnit, isPositive, type Quantity } from '#kernel';
import type { RuleCounts } from './siphoning.tables.ts';

/** Adds up quantities, giving one sum each for mass, volume and pieces. Sums that are not positive are left out. */
export const sumQuantities = (all: readonly Quantity[]): Quantity[] =>
  [...Map.groupBy(all.map(inBaseUnit), ({ unit }) => unit).values()]
    .map((alike) => alike.reduce(add))
    .filter(isPositive);

export function sumCounts(all: readonly RuleCounts[]): RuleCounts {
  const sums = new Map<string, number>();
  for (const [rule, n] of all.flatMap((counts) => Object.entries(counts))) sums.set(rule, (sums.get(rule) ?? 0) + n);
  return Object.fromEntries(sums);
}
