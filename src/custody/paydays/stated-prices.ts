// Refuses stated prices that a payday would not use as they were meant.
import type { ReaderOf } from '#runtime';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import type { MaterialPrice, SharingMethod } from './payday.events.ts';
import { paydayRejections } from './rejections.ts';

type ReadCatalogue = (
  view: typeof materialCustodyView,
  position: number,
) => Promise<ReaderOf<typeof materialCustodyView.tables>>;

/**
 * A price for a material that nobody has brought is allowed, so that the same list can be sent on every payday. A
 * recorded payday's own list always passes: only `value` has one, with one price for each material that was brought.
 * @throws Rejection PricesNotUsed, PriceForUnknownMaterial, PriceStatedTwice
 */
export async function checkStatedPrices(
  read: ReadCatalogue,
  until: number,
  method: SharingMethod,
  prices: readonly MaterialPrice[],
): Promise<void> {
  if (prices.length === 0) return;
  if (method !== 'value') throw paydayRejections.PricesNotUsed({ method });
  const catalogue = (await read(materialCustodyView, until)).material;
  const byMaterial = Map.groupBy(prices, ({ material }) => material);
  const unknown = [...byMaterial.keys()].filter((material) => !catalogue.get(material));
  if (unknown.length > 0) throw paydayRejections.PriceForUnknownMaterial({ materials: unknown });
  const repeated = [...byMaterial].flatMap(([material, stated]) => (stated.length > 1 ? material : []));
  if (repeated.length > 0) throw paydayRejections.PriceStatedTwice({ materials: repeated });
}
