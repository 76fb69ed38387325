// Separates the community's stock from sold material, which stays on the books under its buyer's name.
import { searchLots, type Balance, type Balances, type CustodyTables, type LotRow, type LotSearch } from '#custody';
import { add, defined, massOf, quantityOf, subtract, readsCommunity } from '#kernel';
import { mapPage, toPageOptions, type Page, type RequestedPage } from '#runtime';
import type { Visit } from '#web/visit.ts';

/** Whether a member is viewing the stock with no filter other than material. */
const isOverview = ({ viewer }: Visit, asked: LotSearch): boolean =>
  readsCommunity(viewer) &&
  Object.entries(asked).every(([filter, value]) => filter === 'material' || value === undefined);

const outsiderStockRows = (tables: CustodyTables, { material }: LotSearch, claim: 'owned' | 'held') =>
  [...tables.outside.scan({ claim })].filter((row) => (material ?? row.material) === row.material);

/** An overview lists what its totals count. A search, or a filter by party, also finds sold lots. */
export function listStock(visit: Visit, tables: CustodyTables, asked: LotSearch, page: RequestedPage): Page<LotRow> {
  if (!isOverview(visit, asked)) return searchLots(tables, visit.viewer, { ...asked, ...page });
  const ours = tables.ours.list({
    where: defined({ material: asked.material }),
    ...toPageOptions(page),
    order: 'newest',
  });
  return mapPage(ours, ({ key }) => tables.lot.require(key));
}

export const leavesOutSoldLots = (visit: Visit, tables: CustodyTables, asked: LotSearch): boolean =>
  isOverview(visit, asked) && outsiderStockRows(tables, asked, 'owned').length > 0;

/** In an overview, subtracts the material that outside parties own from the totals. */
export function withoutOutsiders(visit: Visit, tables: CustodyTables, asked: LotSearch, all: Balances): Balances {
  if (!isOverview(visit, asked)) return all;
  const owned = new Map(outsiderStockRows(tables, asked, 'owned').map((row) => [`${row.material} ${row.unit}`, row]));
  const subtractOutsidersPart = (sum: Balance): Balance[] => {
    const theirs = owned.get(`${sum.material} ${sum.quantity.unit}`);
    if (!theirs) return [sum];
    const lots = sum.lots - theirs.lots;
    return lots === 0 ? [] : [{ ...sum, lots, quantity: subtract(sum.quantity, quantityOf(theirs)) }];
  };
  return {
    balanced: all.balanced.flatMap(subtractOutsidersPart),
    unbalanced: all.unbalanced.flatMap(subtractOutsidersPart),
  };
}

/**
 * The opening words of the stock heading. If outside parties own some of the stock, only the overview says "we have",
 * because only the overview leaves their material out.
 */
export function stockHeadingPrefix(visit: Visit, tables: CustodyTables, asked: LotSearch): string {
  const { has, booked } = visit.words.materials.stock;
  if (!readsCommunity(visit.viewer)) return has.you();
  return isOverview(visit, asked) || outsiderStockRows(tables, asked, 'owned').length === 0 ? has.us() : booked;
}

/** The sentences after an overview's heading: how much of our material outsiders hold, and how much they own. */
export function describeOutsiderStock(visit: Visit, tables: CustodyTables, asked: LotSearch): string[] {
  if (!isOverview(visit, asked)) return [];
  return (['held', 'owned'] as const).flatMap((claim) => {
    const masses = outsiderStockRows(tables, asked, claim).flatMap((row) => massOf(quantityOf(row)) ?? []);
    return masses.length === 0
      ? []
      : visit.words.materials.stock[`${claim}Outside`]({ amount: visit.formatQuantity(masses.reduce(add)) });
  });
}
