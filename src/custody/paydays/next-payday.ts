// Works out the next payday. The preview and the command both use it, so they agree to the cent.
import pLimit from 'p-limit';
import { addAmounts, countingDayOf, defined, msOf, multiplyAmounts, type Instant } from '#kernel';
import { runInSteps } from '#runtime';
import { readTimeZone } from '../ledger/calendar.rows.ts';
import { ledgerView } from '../ledger/ledger.view.ts';
import { decimalsOf, placesOf, PRICE_PLACES, roundProduct, type Money } from '../trade/money.ts';
import { sumMoney } from '../trade/price.ts';
import { fromCents, sumOf, toCents } from './apportion.ts';
import { compareBooks } from './comparison.ts';
import { settlementsView } from './debts/settlements.view.ts';
import type { Division } from './division.ts';
import type { Dues } from './dues.ts';
import { EDITION } from './editions.ts';
import type { Costs, MaterialPrice, PastChange, PaydayTerms, SharingMethod } from './payday.events.ts';
import { listStandingPaydays, paydaysView } from './paydays.view.ts';
import { isAnyOutdated } from './postponed.ts';
import { paydayRejections } from './rejections.ts';
import { settle, type PaydayFigures } from './statements.ts';
import { checkStatedPrices } from './stated-prices.ts';
import type { ReadView } from './view-reader.ts';

/** What a keeper chooses. */
export interface Choices {
  readonly method?: SharingMethod | undefined;
  readonly share?: Money | undefined;
  readonly prices?: readonly MaterialPrice[] | undefined;
  readonly costs?: readonly Money[] | undefined;
}

export interface NextPayday extends PaydayFigures {
  readonly terms: PaydayTerms;
  readonly changes?: readonly PastChange[];
}

/** A material's average price per kilogram in this payday's sales, or else in its last paid sale in that currency. */
function findUsualPrice({ sales, paydays }: Division, material: string, currency: string): string | undefined {
  const ofMaterial = [...sales.values()].filter(({ line }) => line.material === material && line.unit === 'KGM');
  const priced = ofMaterial.filter(
    ({ line, payday }) => payday >= 0 && line.sold !== '0' && line.value?.currency === currency,
  );
  const recent = priced.filter(({ payday }) => payday === paydays.length - 1);
  const lines = (recent.length > 0 ? recent : priced.slice(-1)).map(({ line }) => line);
  const [total] = sumMoney(lines.map(({ value }) => value));
  const kilograms = lines.map(({ sold }) => sold).reduce(addAmounts, '0');
  return total && multiplyAmounts(roundProduct([total.amount], PRICE_PLACES, kilograms), '1');
}

const listNewLoads = ({ weighed, paydays }: Division) => [...(weighed.get(paydays.length - 1)?.values() ?? [])];

const listNewLines = ({ sales, paydays }: Division) =>
  [...sales.values()].flatMap(({ line, payday }) => (payday === paydays.length - 1 ? line : []));

/** Leaves out a material that has no price. */
function listPrices(division: Division, stated: readonly MaterialPrice[], currency: string): MaterialPrice[] {
  const materials = new Set(listNewLoads(division).flatMap((own) => [...own.keys()]));
  return [...materials].toSorted().flatMap((material) => {
    const amount =
      stated.find((one) => one.material === material)?.amount ?? findUsualPrice(division, material, currency);
    return amount === undefined ? [] : { material, amount };
  });
}

/** @throws Rejection AmountNotPayable */
export function requirePayable({ amount, currency }: Money): Money {
  if (placesOf(amount) > decimalsOf(currency)) throw paydayRejections.AmountNotPayable({ amount, currency });
  return { amount: fromCents(toCents({ amount, currency }), currency), currency };
}

/** @throws Rejection AmountNotPayable, CostsExceedSales */
function requireCosts(dues: Dues, stated: readonly Money[]): Costs[] {
  return sumMoney(stated.map(requirePayable)).flatMap((costs) => {
    const sales = sumOf(dues.listFetched(costs.currency).values());
    const of = fromCents(sales, costs.currency);
    if (toCents(costs) > sales) throw paydayRejections.CostsExceedSales({ currency: costs.currency, sales: of });
    return toCents(costs) === 0n ? [] : { ...costs, of };
  });
}

interface Occasion {
  /** Undefined is the first. */
  readonly edition: number | undefined;
  /** The log position at which it is about to be recorded. */
  readonly head?: number;
}

async function workOut(
  read: ReadView,
  until: number,
  now: Instant,
  choices: Choices,
  { edition, head }: Occasion,
): Promise<NextPayday> {
  const tables = await read(paydaysView, until);
  const recorded = listStandingPaydays(tables);
  const earlier = recorded.map(({ terms }) => terms);
  const { method = earlier.at(-1)?.method ?? 'sold', prices = [], costs = [] } = choices;
  if (method === 'sold' && choices.share) throw paydayRejections.NothingToShareAmong();
  await checkStatedPrices(read, until, method, prices);
  const share = choices.share && requirePayable(choices.share);
  const day = countingDayOf(msOf(now), readTimeZone(await read(ledgerView, until)));
  const asked = { ...defined({ edition }), until, day, method, ...defined({ share }), costs: [] };
  const { draft, dues, changes } = await compareBooks(read, recorded, asked);
  if (head && (await isAnyOutdated(read, until, head, listNewLines(dues.now)))) throw paydayRejections.PaydayOutdated();
  if (share && listNewLoads(dues.now).length === 0) throw paydayRejections.NothingToShareAmong();
  const priceList = share && method === 'value' && { prices: listPrices(dues.now, prices, share.currency) };
  const terms = { ...draft, ...priceList, costs: requireCosts(dues, costs) };
  dues.addTerms(earlier.length, terms);
  const owed = recorded.slice(-1).flatMap(({ key }) => tables.owed.require(key).debts);
  const settlements = await read(settlementsView, until);
  return { terms, ...(changes.length > 0 && { changes }), ...(await runInSteps(settle(dues, owed, settlements))) };
}

const oneAtATime = pLimit(1);

/**
 * One at a time, because one that goes far back holds all loads since in memory, and the next uses its checkpoints.
 * @param head Set to record it: the sales that it pays must still be the same at this log position.
 * @throws Rejection AmountNotPayable, CostsExceedSales, NothingToShareAmong, PaydayOutdated
 */
export function workOutPayday(
  read: ReadView,
  until: number,
  now: Instant,
  choices: Choices,
  head?: number,
): Promise<NextPayday> {
  return oneAtATime(workOut, read, until, now, choices, { edition: EDITION, ...defined({ head }) });
}

/** A recorded payday's figures, under its own edition. */
export function workOutAgain(read: ReadView, now: Instant, terms: PaydayTerms): Promise<NextPayday> {
  return oneAtATime(workOut, read, terms.until, now, terms, { edition: terms.edition });
}

/** The materials of the new loads that would share an amount. */
export const listWeighedMaterials = ({ statements }: Pick<PaydayFigures, 'statements'>): string[] => [
  ...new Set(
    statements.flatMap(({ goods }) => goods.flatMap((one) => (one.unit === 'KGM' && one.brought ? one.material : []))),
  ),
];

/** Why a payday cannot be recorded as it is, if there is a reason. */
export function findObstacle(payday: NextPayday) {
  if (payday.unconfirmed)
    return paydayRejections.SettlementWaits({ settlements: payday.unconfirmed.map((one) => one.settlement) });
  const { method, share, prices = [] } = payday.terms;
  const materials = method === 'sold' ? [] : listWeighedMaterials(payday);
  if (materials.length > 0 && !Number(share?.amount)) return paydayRejections.AmountNeeded();
  const unpriced = materials.filter((material) => !prices.some((one) => one.material === material));
  const isWorthless = materials.length > 0 && prices.every(({ amount }) => Number(amount) === 0);
  if (method === 'value' && (unpriced.length > 0 || isWorthless))
    return paydayRejections.PriceNeeded({ materials: unpriced.length > 0 ? unpriced : materials });
  const hasNews =
    payday.settled?.some(({ amount }) => Number(amount)) ||
    payday.totals.some(({ sales, income, shared }) => [sales, income, shared].some(Number)) ||
    payday.statements.some(({ pay }) => pay.some(({ corrections }) => corrections));
  return hasNews ? undefined : paydayRejections.NothingToPay();
}
