// The price per kilogram that sharing by value starts from: a material's average in the period, or else its last.
import { convert, multiplyAmounts, type Period, type Viewer } from '#kernel';
import { PRICE_PLACES, roundProduct } from '../trade/money.ts';
import { readSoldLines, type SalesTables } from '../trade/sales.queries.ts';
import { lastPriceKey } from '../trade/sales.view.ts';
import { sumByMaterial } from '../trade/totals.ts';

/** An average that was rounded as it is shown would be several cents out over a tonne. */
export const EXACT_PRICE_PLACES = 9;

export const roundPrice = (price: string): string => multiplyAmounts(roundProduct([price], PRICE_PLACES), '1');

type Asked = Readonly<{ period: Period; currency: string; materials: readonly string[] }>;

/** Leaves out the materials that have no price in this currency. Run it with `runInSteps`. */
export function* findUsualPrices(
  sales: SalesTables,
  viewer: Viewer,
  { period, currency, materials }: Asked,
): Generator<void, Map<string, string>> {
  const totals = sumByMaterial(yield* readSoldLines(sales, viewer, { period }));
  function findPrice(material: string): string | undefined {
    const { values = [] } = totals.find((one) => one.material === material && one.unit === 'KGM') ?? {};
    const sold = values.find((one) => one.currency === currency && one.average !== null);
    if (sold) return roundProduct([sold.amount], EXACT_PRICE_PLACES, sold.priced);
    const last = sales.lastPrice.get(lastPriceKey(material, 'KGM'))?.price;
    if (last?.currency !== currency || last.per === 'line') return undefined;
    return multiplyAmounts(last.amount, convert({ amount: '1', unit: 'KGM' }, last.per).amount);
  }
  const found = materials.map((material) => [material, findPrice(material)] as const);
  return new Map(found.flatMap(([material, price]) => (price === undefined ? [] : [[material, price]])));
}
