// The currencies that the pages offer. The API also takes withdrawn ones, and stored sales keep theirs.
import { findCountry } from '#web/kit/country.ts';
import type { Visit } from '#web/visit.ts';
import { CURRENCIES } from '#custody/trade/price.ts';
import type { SalesTables } from '#custody/trade/sales.queries.ts';
import { SETTINGS } from '#custody/trade/sales.view.ts';

/** `Intl` lists these, although they are no longer in circulation. */
const WITHDRAWN = new Set(['ANG', 'BGN', 'CUC', 'HRK', 'SLL', 'SVC', 'ZWL']);

const optionsByLocale = new Map<string, (readonly [string, string])[]>();

function nameCurrencies(locale: string) {
  const names = new Intl.DisplayNames(locale, { type: 'currency' });
  const options = CURRENCIES.map((code) => [code, `${names.of(code)} (${code})`] as const);
  return options.toSorted(([, a], [, b]) => a.localeCompare(b, locale));
}

/** A currency's code begins with its country's, except where countries share one. */
const SHARED_CURRENCIES = {
  EUR: 'AD AT AX BE BG CY DE EE ES FI FR GF GP GR HR IE IT LT LU LV MC ME MQ MT NL PT RE SI SK SM VA XK YT',
  USD: 'EC PA PR SV TL',
  XOF: 'BF BJ CI GW ML NE SN TG',
  XAF: 'CF CG CM GA GQ TD',
  CHF: 'LI',
};

export function findLocalCurrency(visit: Visit): string | undefined {
  const country = findCountry(visit);
  if (country === undefined) return undefined;
  const [shared] = Object.entries(SHARED_CURRENCIES).find(([, countries]) => countries.includes(country)) ?? [];
  return shared ?? CURRENCIES.find((code) => code.startsWith(country) && !WITHDRAWN.has(code));
}

/**
 * The country's own comes first.
 * @param kept Listed even if it was withdrawn, because the form's prices are in it.
 */
export function listCurrencies(visit: Visit, kept?: string) {
  const { locale } = visit.say;
  const options = optionsByLocale.get(locale) ?? nameCurrencies(locale);
  optionsByLocale.set(locale, options);
  const local = findLocalCurrency(visit);
  return options
    .filter(([code]) => code === kept || !WITHDRAWN.has(code))
    .toSorted(([a], [b]) => Number(b === local) - Number(a === local));
}

/** The currency of the last price, unless it was withdrawn. */
export function findUsualCurrency({ settings }: SalesTables): string | undefined {
  const last = settings.get(SETTINGS)?.currency;
  return last && !WITHDRAWN.has(last) ? last : undefined;
}
