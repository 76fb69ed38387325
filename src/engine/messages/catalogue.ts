// Reads a language's catalogue: a flat JSON file of ICU patterns, by the dotted path of the English text.
import { readFileSync } from 'node:fs';
import { baseOfLanguage, type Language } from './languages.ts';

export type Catalogue = Readonly<Record<string, string>>;

/**
 * A region's file has only the texts that differ from its language's.
 * Not cached: callers keep the texts that they need, and the rest is freed.
 */
export function readCatalogue(language: Language): Catalogue {
  if (language === 'en') return {};
  const own: Catalogue = JSON.parse(readFileSync(new URL(`../../locales/${language}.json`, import.meta.url), 'utf8'));
  const base = baseOfLanguage(language);
  return base === language ? own : { ...readCatalogue(base), ...own };
}
