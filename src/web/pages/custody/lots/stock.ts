// Builds the stock page's data: the totals for the current filters, and the matching lots.
import type { Sentence } from '#messages';
import { heapsView, isMixed } from '#custody/heaps';
import {
  isAboutOurStock,
  loansView,
  sumBalances,
  type Balance,
  type Balances,
  type CustodyTables,
  type LotRow,
  type LotSearch,
} from '#custody';
import { runInSteps } from '#http';
import { add, convert, isUuid, type Quantity } from '#kernel';
import type { Page } from '#runtime';
import type { Visit } from '#web/visit.ts';
import { materialInSentence, partyRelativeToReader } from './naming.ts';
import { describeHeldByOutsiders, listStock } from './community-stock.ts';

/** Reads the lot filters from the query string, ignoring empty ones. */
export function parseLotFilters({ query }: Pick<Visit, 'query'>): LotSearch {
  const readTextParam = (name: string): string | undefined => query[name]?.trim() || undefined;
  const readUuidParam = (name: string): string | undefined =>
    isUuid(readTextParam(name) ?? '') ? readTextParam(name) : undefined;
  return {
    search: readTextParam('search')?.slice(0, 200),
    material: readTextParam('material'),
    custodian: readUuidParam('custodian'),
    owner: readUuidParam('owner'),
  };
}

export const hasFilters = (asked: LotSearch): boolean => Object.values(asked).some((one) => one !== undefined);

export interface Sum {
  readonly material: string;
  readonly name: string;
  readonly amount: string;
  /** The mass relative to the largest total, from 0 to 1. Absent for materials that have no mass. */
  readonly part?: number;
}

export interface Stock {
  readonly heading: Sentence;
  readonly heldByOutsiders: Sentence | undefined;
  readonly weighed: readonly Sum[];
  readonly unweighed: readonly Sum[];
}

/** Gives the weight. Litres and pieces cannot be added up, so a stock of only those is given in lots. */
function stockHeadingOf(
  visit: Visit,
  tables: CustodyTables,
  asked: LotSearch,
  { balanced, unbalanced }: Balances,
): Sentence {
  const { materials } = visit.words;
  const { custodian, owner, material } = asked;
  if (balanced.length + unbalanced.length === 0) return materials.stock.noneLeft();
  const count = unbalanced.reduce((all, { lots }) => all + lots, 0);
  const amount =
    balanced.length === 0
      ? materials.lots({ count, formatted: visit.say.number(count) })
      : visit.formatQuantity(balanced.map(({ quantity }) => quantity).reduce(add));
  const sum =
    material === undefined ? amount : materials.of({ amount, material: materialInSentence(visit, tables, material) });
  const party = custodian ?? owner;
  if (isAboutOurStock(visit.viewer, asked)) return materials.stock.inStock({ sum });
  if (party === undefined) return materials.stock.total({ who: materials.stock.has.you, sum });
  const { is, name } = partyRelativeToReader(visit, party);
  return materials.stock.total({ who: materials.stock[custodian === undefined ? 'owns' : 'holds'][is]({ name }), sum });
}

/** From this many litres on, cubic metres are easier to picture. */
const CUBIC_METRES_FROM = 10_000;
export const inLargeUnits = (quantity: Quantity): Quantity =>
  quantity.unit === 'LTR' && Number(quantity.amount) >= CUBIC_METRES_FROM ? convert(quantity, 'MTQ') : quantity;

export function summariseStock(visit: Visit, tables: CustodyTables, asked: LotSearch, balances: Balances): Stock {
  const toNumber = ({ amount }: Quantity): number => Number(amount);
  const most = Math.max(...balances.balanced.map(({ quantity }) => toNumber(quantity)));
  const toDisplayedSum = ({ material, quantity }: Balance): Sum => ({
    material,
    name: tables.material.get(material)?.name ?? material,
    amount: visit.formatQuantity(inLargeUnits(quantity)),
  });
  const weighed = balances.balanced.toSorted((a, b) => toNumber(b.quantity) - toNumber(a.quantity));
  return {
    heading: stockHeadingOf(visit, tables, asked, balances),
    heldByOutsiders: describeHeldByOutsiders(visit, tables, asked),
    weighed: weighed.map((one) => ({ ...toDisplayedSum(one), part: toNumber(one.quantity) / most })),
    unweighed: balances.unbalanced.map(toDisplayedSum),
  };
}

/** The stock list's path and query for these filters. */
export const stockListAddress = ({ search, place, ...asked }: LotSearch) => ({
  path: place === undefined ? '/lots' : `/places/${place}`,
  query: { search, ...asked },
});

/** The URL of the stock list's first page with these filters. */
export function stockListHref(visit: Visit, asked: LotSearch): string {
  const { path, query } = stockListAddress(asked);
  const given = Object.entries(query).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]]));
  return visit.to(given.length === 0 ? path : `${path}?${new URLSearchParams(given).toString()}`);
}

export const LOTS_PER_PAGE = 10;

/** Loads one page of the matching lots, and the totals across all of them. */
export async function loadStockList(visit: Visit, tables: CustodyTables, asked: LotSearch) {
  const page = listStock(visit, tables, asked, {
    limit: LOTS_PER_PAGE,
    after: visit.query['cursor'] || undefined,
  });
  return buildStockList(visit, tables, asked, page, await runInSteps(sumBalances(tables, visit.viewer, asked)));
}

export async function buildStockList(
  visit: Visit,
  tables: CustodyTables,
  asked: LotSearch,
  { rows, next }: Page<LotRow>,
  sums: Balances,
) {
  const stock = summariseStock(visit, tables, asked, sums);
  const heaps = await visit.read(heapsView);
  const shown = rows.map((row) =>
    isMixed(heaps, row.key) ? { ...row, provenance: visit.words.materials.severalLoads } : row,
  );
  return { visit, tables, loans: await visit.read(loansView), asked, stock, rows: shown, next };
}
