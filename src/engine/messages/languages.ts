// The languages that pages, letters and papers are written in.

/** Each language with the locale for its dates and numbers. Every language but English has a catalogue in `locales`. */
export const LOCALES = {
  en: 'en-GB',
  de: 'de-DE',
  pt: 'pt-PT',
  'pt-BR': 'pt-BR',
} as const;

export type Language = keyof typeof LOCALES;

const isLanguage = (code: string): code is Language => Object.keys(LOCALES).includes(code);

export const LANGUAGES: readonly Language[] = Object.keys(LOCALES).filter(isLanguage);

const findLanguage = (tag: string): Language | undefined =>
  LANGUAGES.find((known) => known.toLowerCase() === tag.toLowerCase());

/** The language for a BCP 47 tag: its region's own if there is one, so `pt-BR` for `pt-BR`, but `pt` for `pt-AO`. */
export function matchLanguage(tag: string): Language | undefined {
  const [language = '', region] = tag.split('-');
  return findLanguage(`${language}-${region}`) ?? findLanguage(language);
}

/** The first of our languages in an `Accept-Language` header. */
export const matchAcceptedLanguage = (header = ''): Language | undefined =>
  header
    .split(',')
    .map((one) => matchLanguage(one.replace(/;.*/, '').trim()))
    .find(Boolean);

/** The language without its region: `pt` for `pt-BR`. */
export const baseOfLanguage = (language: Language): Language => findLanguage(language.replace(/-.*/, '')) ?? language;
