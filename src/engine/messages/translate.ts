// Translates a tree of English texts. A text that a catalogue lacks stays English.
import { readCatalogue, type Catalogue } from './catalogue.ts';
import { createFormat, type Grammar } from './format.ts';
import { LOCALES, type Language } from './languages.ts';
import { definitionOf, ENGLISH, SPELLED, type Definition } from './message.ts';

const SPELLED_KEY = 'numbers.spelled';

/** A pattern with its key in the catalogues. */
type Entry = readonly [key: string, pattern: string];

interface Mapping {
  readonly plain: (entry: Entry) => unknown;
  readonly withArguments: (entries: readonly Entry[], build: Definition['build']) => unknown;
}

/** Copies a tree of texts, replacing each text. Null says that a text is left out on purpose. */
export function mapTexts(texts: unknown, key: string, mapping: Mapping): unknown {
  if (texts === null) return null;
  if (typeof texts === 'string') return mapping.plain([key, texts]);
  const keyOf = (name: string | number): string => (key === '' ? String(name) : `${key}.${name}`);
  if (Array.isArray(texts)) return texts.map((text, index) => mapTexts(text, keyOf(index), mapping));
  if (typeof texts === 'object')
    return Object.fromEntries(
      Object.entries(texts).map(([name, text]) => [name, mapTexts(text, keyOf(name), mapping)]),
    );

  const definition = typeof texts === 'function' ? definitionOf(texts) : undefined;
  if (!definition) throw new Error(`${key} is not a text. Use a string, message(), pair() or sentence().`);
  const { patterns, build } = definition;
  const entries = patterns.map((pattern, index): Entry => [patterns.length > 1 ? keyOf(index) : key, pattern]);
  return mapping.withArguments(entries, build);
}

export function translate<T>(english: T, prefix: string, locale: string, catalogue: Catalogue): T {
  const spelled = catalogue[SPELLED_KEY];
  const grammar: Grammar = { locale, spell: spelled === undefined ? undefined : createFormat(spelled, { locale }) };
  const toFormat = ([key, pattern]: Entry) =>
    catalogue[key] === undefined ? createFormat(pattern, ENGLISH) : createFormat(catalogue[key], grammar);
  return mapTexts(english, prefix, {
    plain: ([key, text]) => catalogue[key] ?? text,
    withArguments: (entries, build) => build(...entries.map(toFormat)),
  }) as T;
}

const declared = new Map<string, unknown>([[SPELLED_KEY, SPELLED]]);

/**
 * Declares English texts, and returns a function that gives them in any language.
 * A catalogue is read when its language is first asked for.
 * @param prefix what the texts' keys start with in the catalogues
 */
export function translatable<T extends object>(prefix: string, english: T): (language: Language) => T {
  declared.set(prefix, english);
  const translations = new Map<Language, T>([['en', english]]);
  return (language) => {
    const texts = translations.get(language) ?? translate(english, prefix, LOCALES[language], readCatalogue(language));
    translations.set(language, texts);
    return texts;
  };
}

/** The English of every text that the loaded modules have declared. */
export function declaredTexts(): Catalogue {
  const all: Entry[] = [];
  const collect: Mapping = { plain: (entry) => all.push(entry), withArguments: (entries) => all.push(...entries) };
  for (const [prefix, english] of declared) mapTexts(english, prefix, collect);
  return Object.fromEntries(all);
}
