// The currencies that the pages offer. The API also takes withdrawn ones, and stored sales keep theirs.
import { CURRENCIES } from '../price.ts';
import type { SalesTables } from '../sales.queries.ts';
import { SETTINGS } from '../sales.view.ts';

/** `Intl` lists these, although they are no longer in circulation. */
const WITHDRAWN = new Set(['ANG', 'BGN', 'CUC', 'HRK', 'SLL', 'SVC', 'ZWL']);

const optionsByLocale = new Map<string, (readonly [string, string])[]>();

function nameCurrencies(locale: string) {
  const names = new Intl.DisplayNames(locale, { type: 'currency' });
  const options = CURRENCIES.map((code) => [code, `${names.of(code)} (${code})`] as const);
  return options.toSorted(([, a], [, b]) => a.localeCompare(b, locale));
}

/** @param kept Listed even if it was withdrawn, because the form's prices are in it. */
export function listCurrencies(locale: string, kept?: string) {
  const options = optionsByLocale.get(locale) ?? nameCurrencies(locale);
  optionsByLocale.set(locale, options);
  return options.filter(([code]) => code === kept || !WITHDRAWN.has(code));
}

/** The currency of the last price, unless it was withdrawn. */
export function findUsualCurrency({ settings }: SalesTables): string | undefined {
  const last = settings.get(SETTINGS)?.currency;
  return last && !WITHDRAWN.has(last) ? last : undefined;
}
