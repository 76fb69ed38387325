// A line's price, and what it makes the line worth.
import { addAmounts, convert, dimensionOf, multiplyAmounts, type Quantity, type Unit } from '#kernel';
import { decimalsOf, roundProduct, type Money } from './money.ts';
import { tradeRejections } from './rejections.ts';

export const PRICE_BASES = ['KGM', 'TNE', 'LTR', 'H87', 'line'] as const;
export type PriceBasis = (typeof PRICE_BASES)[number];

export const PRICE_AMOUNT = /^(0|[1-9][0-9]{0,11})(\.[0-9]{1,4})?$/;

export const CURRENCIES: readonly string[] = Intl.supportedValuesOf('currency');

export interface Price {
  /** An exact decimal with up to four places. A gift has the price 0. */
  readonly amount: string;
  /** The ISO 4217 code. A gift has none. */
  readonly currency?: string;
  /** The unit that the price is for, or the whole line. */
  readonly per: PriceBasis;
}

export const basesFor = (unit: Unit): PriceBasis[] =>
  PRICE_BASES.filter((per) => per === 'line' || dimensionOf(per) === dimensionOf(unit));

/**
 * Normalises a price that somebody entered for a lot in this unit.
 * @throws Rejection PriceDoesNotFit, CurrencyNeeded
 */
export function requireValidPrice({ amount: stated, currency, per }: Price, unit: Unit): Price {
  if (!basesFor(unit).includes(per)) throw tradeRejections.PriceDoesNotFit();
  const amount = multiplyAmounts(stated, '1');
  if (amount === '0') return { amount, per: 'line' };
  if (currency === undefined || !CURRENCIES.includes(currency)) throw tradeRejections.CurrencyNeeded();
  return { amount, currency, per };
}

export const isGift = (price: Price | null | undefined): boolean => price?.amount === '0';

export const isSamePrice = (a: Price | null | undefined, b: Price | null | undefined): boolean =>
  a?.amount === b?.amount && a?.currency === b?.currency && a?.per === b?.per;

/** Rounded half up to the currency's smallest unit. Undefined for a gift, and without a price. */
export function valueAt(price: Price | null | undefined, quantity: Quantity): Money | undefined {
  if (price?.currency === undefined) return undefined;
  const { amount, currency, per } = price;
  const times = per === 'line' ? '1' : convert(quantity, per).amount;
  return { amount: roundProduct([amount, times], decimalsOf(currency)), currency };
}

/** One total for each currency. */
export function sumMoney(values: readonly (Money | null | undefined)[]): Money[] {
  const totals = new Map<string, string>();
  for (const one of values) if (one) totals.set(one.currency, addAmounts(totals.get(one.currency) ?? '0', one.amount));
  return [...totals].map(([currency, sum]) => ({ amount: roundProduct([sum], decimalsOf(currency)), currency }));
}
