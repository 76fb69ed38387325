// Separates the community's stock from sold material, which stays on the books under its buyer's name.
import { isStockOverview, listOurLots, searchLots, type CustodyTables, type LotRow, type LotSearch } from '#custody';
import { add, massOf, quantityOf } from '#kernel';
import type { Sentence } from '#messages';
import type { Page, RequestedPage } from '#runtime';
import type { Visit } from '#web/visit.ts';

const outsiderStockRows = (tables: CustodyTables, { material }: LotSearch, claim: 'owned' | 'held') =>
  [...tables.outside.scan({ claim })].filter((row) => (material ?? row.material) === row.material);

/** An overview lists what its totals count. A search, or a filter by party, also finds sold lots. */
export function listStock(visit: Visit, tables: CustodyTables, asked: LotSearch, page: RequestedPage): Page<LotRow> {
  return isStockOverview(visit.viewer, asked)
    ? listOurLots(tables, { ...page, material: asked.material }, 'newest')
    : searchLots(tables, visit.viewer, { ...asked, ...page });
}

export const leavesOutSoldLots = (visit: Visit, tables: CustodyTables, asked: LotSearch): boolean =>
  isStockOverview(visit.viewer, asked) && outsiderStockRows(tables, asked, 'owned').length > 0;

/** For an overview: how much of our material outsiders hold, if any. */
export function describeHeldByOutsiders(visit: Visit, tables: CustodyTables, asked: LotSearch): Sentence | undefined {
  if (!isStockOverview(visit.viewer, asked)) return undefined;
  const masses = outsiderStockRows(tables, asked, 'held').flatMap((row) => massOf(quantityOf(row)) ?? []);
  if (masses.length === 0) return undefined;
  return visit.words.materials.stock.heldOutside({ amount: visit.formatQuantity(masses.reduce(add)) });
}
