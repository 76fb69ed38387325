// The language and time zone options for forms.

/** The languages offered for a charter's text. The pages and emails are not translated into all of them. */
const LANGUAGES = [
  'bg',
  'bs',
  'ca',
  'cs',
  'cy',
  'da',
  'de',
  'el',
  'en',
  'es',
  'et',
  'eu',
  'fi',
  'fr',
  'ga',
  'gl',
  'hr',
  'hu',
  'is',
  'it',
  'lt',
  'lv',
  'mk',
  'mt',
  'nb',
  'nl',
  'pl',
  'pt',
  'pt-BR',
  'ro',
  'sk',
  'sl',
  'sq',
  'sr',
  'sv',
  'tr',
  'uk',
] as const;

export type Choice = readonly [value: string, label: string];

/** A language's name in that language, capitalised for use in a list. */
export function nameOfLanguage(code: string): string {
  const name = new Intl.DisplayNames([code], { type: 'language' }).of(code) ?? code;
  return name.charAt(0).toLocaleUpperCase(code) + name.slice(1);
}

export const languageOptions = (): Choice[] =>
  LANGUAGES.map((code) => [code, nameOfLanguage(code)] as const).toSorted(([, a], [, b]) => a.localeCompare(b));

/** The city of a time zone: `America/Port_of_Spain` → `Port of Spain`. Zones' names have no accents. */
export const cityOfTimeZone = (timeZone: string): string =>
  timeZone.replace(/.*\//, '').replaceAll('_', ' ').replace('Sao Paulo', 'São Paulo');

/**
 * Lists all time zones. `here` is the server's own zone. It is added explicitly, because it may have an old name that
 * is missing from the standard list.
 */
export function timeZoneOptions(here: string): Choice[] {
  const zones = new Set([here, 'UTC', ...Intl.supportedValuesOf('timeZone')]);
  return [...zones].toSorted().map((zone) => [zone, zone.replaceAll('_', ' ')]);
}
