// The community's country, which nobody is asked for. It follows from the time zone, or else from the language.
import type { Visit } from '../visit.ts';

/** Node has this method, but TypeScript does not declare it yet. */
type Locale = Intl.Locale & { getTimeZones(): string[] | undefined };

const LETTERS = Array.from('ABCDEFGHIJKLMNOPQRSTUVWXYZ');

let countriesByZone: ReadonlyMap<string, string | undefined> | undefined;

const mapZonesToCountries = () =>
  new Map(
    LETTERS.flatMap((first) => LETTERS.map((second) => new Intl.Locale(`und-${first}${second}`) as Locale)).flatMap(
      (locale) => (locale.getTimeZones() ?? []).map((zone) => [zone, locale.region] as const),
    ),
  );

/** The ISO 3166 code, such as `BR`. Undefined for a zone such as UTC, unless the language names a country. */
export function findCountry({ say, community }: Visit): string | undefined {
  countriesByZone ??= mapZonesToCountries();
  // Some zones have two names, and the lists have only one of them.
  const { timeZone } = new Intl.DateTimeFormat('en', { timeZone: say.timeZone }).resolvedOptions();
  return countriesByZone.get(timeZone) ?? /^[a-z]+-([A-Z]{2})$/.exec(community?.language ?? say.language)?.[1];
}
