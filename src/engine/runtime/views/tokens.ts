// Builds the full-text index's tokens and queries, so that it matches by the same rules as every other search.
// FTS5 matches only prefixes, so a word's suffixes are indexed too, marked with a character that no word contains.
import { hasWord, matchesInsideWords, parseSearchQuery, toSearchable, searchTermsOf } from '#engine/kernel/search';
import { hash53 } from './columns.ts';

const ENDING = '·';
const CODE = '§';

const codeToken = (code: string): string => CODE + hash53(code).toString(36);

export function toIndexTokens(text: string, code: string | undefined): string {
  const tokens = new Set(code === undefined ? [] : [codeToken(code)]);
  for (const term of searchTermsOf(text)) {
    tokens.add(term);
    for (let at = 1; at < term.length - 2; at++) {
      const ending = term.slice(at);
      if (matchesInsideWords(ending)) tokens.add(ENDING + ending);
    }
  }
  return [...tokens].join(' ');
}

/** The FTS5 phrases for the tokens that start with a prefix. */
type ExpandPrefix = (prefix: string) => readonly string[];

export const toPrefixPhrase = (prefix: string): string => `"${prefix}" *`;

/**
 * Creates a function that lists the FTS5 phrases that a word can match. They are quoted, so that user input is never
 * read as syntax.
 */
export function createPhraseLister(
  names: ReadonlyMap<string, string> = new Map(),
  expand: ExpandPrefix = (prefix) => [toPrefixPhrase(prefix)],
): (word: string) => string[] {
  const codes = [...names].map(([code, name]) => ({ code, name: toSearchable(name) }));
  return (word) => [
    ...expand(word),
    ...(matchesInsideWords(word) ? expand(ENDING + word) : []),
    ...codes.filter(({ name }) => hasWord(name, word)).map(({ code }) => `"${codeToken(code)}"`),
  ];
}

/** Builds the FTS5 query, or returns undefined if no word was typed. */
export function buildMatchQuery(typed: string, names?: ReadonlyMap<string, string>): string | undefined {
  const phrasesOf = createPhraseLister(names);
  const readings = parseSearchQuery(typed).map((words) =>
    words.map((word) => `(${phrasesOf(word).join(' OR ')})`).join(' AND '),
  );
  return readings.length === 0 ? undefined : readings.join(' OR ');
}

/** Whether a prefix is a number or too short to say much, so that it can start any number of unrelated tokens. */
export const isVaguePrefix = (prefix: string): boolean => !prefix.startsWith(ENDING) && !matchesInsideWords(prefix);
