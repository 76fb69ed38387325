// The price per kilogram that sharing by value starts from: a material's average in the period, or else its last.
import { ALL_TIME, multiplyAmounts, type Day, type Period, type Viewer } from '#kernel';
import { PRICE_PLACES, roundProduct } from '../trade/money.ts';
import { readSoldLines, type SaleLine, type SalesTables } from '../trade/sales.queries.ts';
import { sumByMaterial } from '../trade/totals.ts';

/** An average that was rounded as it is shown would be several cents out over a tonne. */
export const EXACT_PRICE_PLACES = 9;

export const roundPrice = (price: string): string => multiplyAmounts(roundProduct([price], PRICE_PLACES), '1');

type Asked = Readonly<{ period: Period; currency: string; materials: readonly string[] }>;

/** `day` is that of the sale, if it is not from the period. */
type UsualPrice = Readonly<{ price: string; day: Day | undefined }>;

/** Leaves out the materials that have no price in this currency. Run it with `runInSteps`. */
export function* findUsualPrices(
  sales: SalesTables,
  viewer: Viewer,
  { period, currency, materials }: Asked,
): Generator<void, Map<string, UsualPrice>> {
  const prices = new Map<string, UsualPrice>();
  const addAverages = (lines: readonly SaleLine[], day?: Day): void => {
    for (const { material, unit, values } of sumByMaterial(lines)) {
      const sold = unit === 'KGM' && values.find((one) => one.currency === currency && one.average !== null);
      if (sold && !prices.has(material))
        prices.set(material, { price: roundProduct([sold.amount], EXACT_PRICE_PLACES, sold.priced), day });
    }
  };
  addAverages(yield* readSoldLines(sales, viewer, { period }));
  // The last sale up to the period's end comes first, so that later sales do not change shares that were paid.
  for (const span of [{ ...ALL_TIME, to: period.to }, ALL_TIME])
    if (!materials.every((material) => prices.has(material)))
      for (const line of yield* readSoldLines(sales, viewer, { period: span })) addAverages([line], line.day);
  return prices;
}
