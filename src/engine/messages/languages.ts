// The languages that pages, letters and papers are written in.

/** Each language with the locale for its dates and numbers. Every language but English has a catalogue in `locales`. */
export const LOCALES = {
  en: 'en-GB',
  de: 'de-DE',
  pt: 'pt-PT',
} as const;

export type Language = keyof typeof LOCALES;

const isLanguage = (code: string): code is Language => Object.keys(LOCALES).includes(code);

export const LANGUAGES: readonly Language[] = Object.keys(LOCALES).filter(isLanguage);
