// Separates the community's stock from sold material, which stays on the books under its buyer's name.
import { searchLots, type Balance, type Balances, type CustodyTables, type LotRow, type LotSearch } from '#custody';
import { add, defined, massOf, quantityOf, subtract, readsCommunity } from '#kernel';
import type { Sentence } from '#messages';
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

/** If outside parties own some of the stock, only the overview says "we have", because only it leaves theirs out. */
export function describeWholeStock(visit: Visit, tables: CustodyTables, asked: LotSearch, sum: string): Sentence {
  const { has, booked, inStock, total } = visit.words.materials.stock;
  if (!readsCommunity(visit.viewer)) return total({ who: has.you, sum });
  const isAllOurs = isOverview(visit, asked) || outsiderStockRows(tables, asked, 'owned').length === 0;
  return isAllOurs ? inStock({ sum }) : total({ who: booked, sum });
}

/** For an overview: how much of our material outsiders hold, if any. */
export function describeHeldByOutsiders(visit: Visit, tables: CustodyTables, asked: LotSearch): Sentence | undefined {
  if (!isOverview(visit, asked)) return undefined;
  const masses = outsiderStockRows(tables, asked, 'held').flatMap((row) => massOf(quantityOf(row)) ?? []);
  if (masses.length === 0) return undefined;
  return visit.words.materials.stock.heldOutside({ amount: visit.formatQuantity(masses.reduce(add)) });
}
