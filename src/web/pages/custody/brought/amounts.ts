// Adds up loads for the pages. Amounts stay exact, because members may be paid by them.
import { type CustodyTables } from '#custody';
import { addAmounts, type Period, type Quantity } from '#kernel';
import { describeExactAmount, formatExactQuantity } from '#web/kit/amount.tsx';
import { sortByName } from '#web/kit/order.ts';
import { describePeriod } from '#web/kit/period.ts';
import type { Visit } from '#web/visit.ts';
import { buildHref, materialName } from '../ledger/links.tsx';
import { materialInSentence } from '../lots/naming.ts';
import type { LoadFilter } from '#custody/brought/brought.queries.ts';
import { sumByUnit } from '#custody/ledger/figures.queries.ts';
import { materialKey } from '#custody/ledger/figures.ts';

export type Amount = Quantity & { readonly material: string };

/** Sorted by the material's name. */
export function sumByMaterial(custody: CustodyTables, some: readonly Amount[]) {
  const sums = new Map<string, Amount>();
  for (const one of some) {
    const amount = addAmounts(sums.get(materialKey(one))?.amount ?? '0', one.amount);
    sums.set(materialKey(one), { material: one.material, unit: one.unit, amount });
  }
  return sortByName(Array.from(sums.values(), (sum) => ({ ...sum, name: materialName(custody, sum.material) })));
}

/** For example, `1,562 kg and 6 pieces`. */
export const describeTotal = (visit: Visit, some: readonly Quantity[]): string =>
  visit.say.list(sumByUnit(some).map((sum) => formatExactQuantity(visit, sum))) || visit.words.custody.brought.noLoads;

export const describeLoad = (visit: Visit, custody: CustodyTables, load: Amount): string =>
  describeExactAmount(visit, load, materialInSentence(visit, custody, load.material));

export const describeWhen = (visit: Visit, period: Period): string =>
  describePeriod(visit, period) ?? visit.words.custody.brought.ever;

export const broughtHref = (visit: Visit, page: string, { period, ...filter }: LoadFilter): string =>
  buildHref(visit, `/brought${page}`, { ...filter, ...period });
