// Shares an amount of money among the members who brought material. Nothing is stored.
import { addAmounts, ALL_TIME, defined, defineRejections, type Period, type Quantity, type Viewer } from '#kernel';
import { runInSteps } from '#runtime';
import { sumByUnit } from '../ledger/figures.queries.ts';
import { decimalsOf, placesOf, roundProduct, type Money } from '../trade/money.ts';
import { PRICE_AMOUNT } from '../trade/price.ts';
import { apportion } from './apportion.ts';
import { listLoads } from './brought.queries.ts';
import type { BroughtTables, LoadRow } from './brought.view.ts';
import { divideLoad, type Ownership } from './given.ts';
import { readStockTables, scaleDues, workOutDues, type Books, type SoldSummary } from './sold.ts';
import type { StockTables } from './stock-days.ts';
import { EXACT_PRICE_PLACES, findUsualPrices, roundPrice } from './usual-prices.ts';

export const SHARING_METHODS = ['sold', 'value', 'weight', 'equally'] as const;

export interface SharingTerms extends Money {
  readonly method: (typeof SHARING_METHODS)[number];
  /** For sharing by value: the prices per kilogram that replace those of the sales, by material. */
  readonly prices?: Prices | undefined;
}

export type Prices = Readonly<Record<string, string>>;

interface MaterialShare {
  readonly material: string;
  readonly kilograms: string;
  readonly price: string;
  readonly amount: string;
}

interface Share {
  readonly member: string;
  readonly kilograms: string;
  readonly amount: string;
  /** Only when sharing by value. They add up to `amount`. */
  readonly materials?: readonly MaterialShare[];
}

export interface SharedAmount extends SharingTerms {
  /** What the shares were worked out from, in all. */
  readonly kilograms: string;
  readonly shares: readonly Share[];
  /** Only when sharing by value: what all counted loads are worth at the prices. */
  readonly worth?: string;
  /** Only when sharing by what was sold. */
  readonly sold?: SoldSummary;
  readonly leftOut: Readonly<Record<LeftOut, readonly Quantity[]>>;
}

type LeftOut = 'unweighed' | 'keptByMembers' | 'withoutMember';

const sharingRejections = defineRejections({
  PriceNeeded: [
    422,
    'a material has no price to share by',
    'Enter a price for each material that was brought. At least one must be above 0.',
  ],
});

const LOADS_PER_TURN = 250;

/** Whether it is a plain decimal above 0, which can be paid in this currency. */
export function canBeShared({ amount, currency }: Money): boolean {
  return PRICE_AMOUNT.test(amount) && Number(amount) > 0 && placesOf(amount) <= decimalsOf(currency);
}

function* weighGivenLoads(tables: BroughtTables, ownership: Ownership, period: Period | undefined) {
  const byMember = new Map<string, Map<string, string>>();
  const count = (member: string, { material, amount }: LoadRow): void => {
    const own = byMember.get(member) ?? new Map<string, string>();
    byMember.set(member, own.set(material, addAmounts(own.get(material) ?? '0', amount)));
  };
  const leftOut: Record<LeftOut, Quantity[]> = { unweighed: [], keptByMembers: [], withoutMember: [] };
  const leaveOut = (why: LeftOut, { amount, unit }: Quantity): void => {
    leftOut[why] = sumByUnit([...leftOut[why], { amount, unit }]);
  };
  const { rows } = yield* listLoads(tables, { period, limit: Infinity });
  for (const [index, load] of rows.entries()) {
    if (index % LOADS_PER_TURN === 0) yield;
    const { member } = load;
    if (member === null) {
      leaveOut('withoutMember', load);
      continue;
    }
    const { given, kept } = divideLoad(ownership, load);
    for (const part of kept) leaveOut('keptByMembers', part);
    for (const part of given)
      if (part.unit === 'KGM') count(member, part);
      else leaveOut('unweighed', part);
  }
  return { byMember, leftOut };
}

const sum = (amounts: Iterable<string>): string => [...amounts].reduce(addAmounts, '0');

/** @throws Rejection PriceNeeded if a material has no price, or none has one above 0 */
function assertPriced(materials: readonly string[], prices: ReadonlyMap<string, string>): void {
  const unpriced = materials.filter((material) => !prices.has(material));
  const isWorthless = materials.length > 0 && materials.every((material) => Number(prices.get(material)) === 0);
  if (unpriced.length > 0 || isWorthless)
    throw sharingRejections.PriceNeeded({ materials: isWorthless ? materials : unpriced });
}

/** There are no shares if no member gave us anything by weight. */
function* shareByLoads(
  tables: StockTables,
  viewer: Viewer,
  period: Period | undefined,
  { amount, currency, method, prices: stated }: SharingTerms,
): Generator<void, SharedAmount> {
  const { byMember, leftOut } = yield* weighGivenLoads(tables.brought, tables, period);
  const isByValue = method === 'value';
  const materials = [...new Set([...byMember.values()].flatMap((own) => [...own.keys()]))];
  const usual = isByValue
    ? yield* findUsualPrices(tables.sales, viewer, { period: period ?? ALL_TIME, currency, materials })
    : [];
  const prices = new Map([
    ...Array.from(usual, ([material, { price }]) => [material, price] as const),
    ...Object.entries(stated ?? {}),
  ]);
  if (isByValue) assertPriced(materials, prices);
  const members = Array.from(byMember, ([member, own]) => {
    const lines = [...own]
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([material, kilograms]) => {
        const price = prices.get(material) ?? '0';
        return { material, kilograms, price, worth: roundProduct([kilograms, price], EXACT_PRICE_PLACES) };
      });
    return { member, lines, kilograms: sum(own.values()), worth: sum(lines.map(({ worth }) => worth)) };
    // The order decides who gets an odd cent, so it must not depend on names or on the reader's language.
  }).toSorted((a, b) => Number(b.kilograms) - Number(a.kilograms) || (a.member < b.member ? -1 : 1));
  const places = decimalsOf(currency);
  const weights = members.map(({ kilograms, worth }) => (method === 'equally' ? '1' : isByValue ? worth : kilograms));
  const amounts = apportion(amount, places, weights);
  const shares = members.map(({ member, kilograms, lines }, index): Share => {
    const own = amounts[index] ?? '0';
    if (!isByValue) return { member, kilograms, amount: own };
    const worths = lines.map(({ worth }) => worth);
    const parts = apportion(own, places, worths);
    const byMaterial = lines.map(({ material, price, kilograms: brought }, n) => ({
      material,
      kilograms: brought,
      price: roundPrice(price),
      amount: parts[n] ?? '0',
    }));
    return { member, kilograms, amount: own, materials: byMaterial };
  });
  return {
    amount: roundProduct([amount], places),
    currency,
    method,
    ...(isByValue && { ...defined({ prices: stated }), worth: roundProduct([sum(weights)], places) }),
    kilograms: sum(members.map(({ kilograms }) => kilograms)),
    shares,
    leftOut,
  };
}

/** @throws Rejection PriceNeeded */
export async function shareOut(books: Books, period: Period | undefined, terms: SharingTerms): Promise<SharedAmount> {
  const { currency, method } = terms;
  if (method !== 'sold') return runInSteps(shareByLoads(await readStockTables(books), books.viewer, period, terms));
  const sold = await workOutDues(books, period ?? ALL_TIME, currency);
  const shares = scaleDues(sold, terms).toSorted((a, b) => Number(b.kilograms) - Number(a.kilograms));
  return {
    amount: roundProduct([terms.amount], decimalsOf(currency)),
    currency,
    method,
    kilograms: sum(shares.map(({ kilograms }) => kilograms)),
    shares,
    sold,
    leftOut: { unweighed: [], keptByMembers: [], withoutMember: [] },
  };
}
