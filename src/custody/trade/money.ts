// Exact arithmetic for money. It imports nothing, so that the form's script gets the same cents as the service.

export interface Money {
  /** An exact decimal, such as `638.03`. */
  readonly amount: string;
  /** The ISO 4217 code. */
  readonly currency: string;
}

/** ISO 4217's exceptions to two decimals. `Intl` has its own, which change between versions and would change old sums. */
const DECIMALS = [
  [0, 'BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX VND VUV XAF XOF XPF'],
  [3, 'BHD IQD JOD KWD LYD OMR TND'],
] as const;

export const decimalsOf = (currency: string): number =>
  DECIMALS.find(([, codes]) => codes.split(' ').includes(currency))?.[0] ?? 2;

export const placesOf = (decimal: string): number => decimal.split('.')[1]?.length ?? 0;

const digitsOf = (decimal: string): bigint => BigInt(decimal.replace('.', ''));
const scaleOf = (decimal: string): bigint => 10n ** BigInt(placesOf(decimal));

/** Multiplies and divides decimals that are not negative. The result is rounded half up, and has exactly `places`. */
export function roundProduct(factors: readonly string[], places: number, divisor = '1'): string {
  const above = factors.reduce((product, one) => product * digitsOf(one), scaleOf(divisor) * 10n ** BigInt(places));
  const below = factors.reduce((product, one) => product * scaleOf(one), digitsOf(divisor));
  const digits = String((2n * above + below) / (2n * below)).padStart(places + 1, '0');
  return places === 0 ? digits : `${digits.slice(0, -places)}.${digits.slice(-places)}`;
}

export const PRICE_PLACES = 4;

/** A price for a whole line is a sum of money, so `1.250` can only be 1250 in most currencies. */
export const placesOfPrice = (currency: string | undefined, per: string | undefined): number =>
  currency && per === 'line' ? decimalsOf(currency) : PRICE_PLACES;

const formats = new Map<string, Intl.NumberFormat>();

/** `R$1,135.20`. A price keeps its further decimals: `R$0.415`. */
export function formatMoneyIn(locale: string, { amount, currency }: Money): string {
  const key = `${locale} ${currency}`;
  const digits = { minimumFractionDigits: decimalsOf(currency), maximumFractionDigits: PRICE_PLACES };
  const format = formats.get(key) ?? new Intl.NumberFormat(locale, { style: 'currency', currency, ...digits });
  formats.set(key, format);
  return format.format(amount as `${number}`);
}
