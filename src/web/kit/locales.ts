// Languages and time zones, as forms offer them.

/** Languages in which charters are likely to be written. Letters and pages come in the reader's own, where there is one. */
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

/** A language by its own name, with a capital as lists have it. */
export function nameOfLanguage(code: string): string {
  const name = new Intl.DisplayNames([code], { type: 'language' }).of(code) ?? code;
  return name.charAt(0).toLocaleUpperCase(code) + name.slice(1);
}

export const languages = (): Choice[] =>
  LANGUAGES.map((code) => [code, nameOfLanguage(code)] as const).toSorted(([, a], [, b]) => a.localeCompare(b));

/** `America/Port_of_Spain` → `Port of Spain`. */
export const placeOf = (timeZone: string): string => (timeZone.split('/').at(-1) as string).replaceAll('_', ' ');

/** Every zone that there is. `here`: where the service runs, which may call its own by an older name. */
export function timeZones(here: string): Choice[] {
  const zones = new Set([here, 'UTC', ...Intl.supportedValuesOf('timeZone')]);
  return [...zones].toSorted().map((zone) => [zone, zone.replaceAll('_', ' ')]);
}
