// The matching rules that every search shares: in the views' index, in memory and in the browser. This file imports
// nothing, so that it can run in all three.
// Each typed word must be found, in any order, ignoring case and accents. A word that starts with three letters matches
// anywhere, so "glas" finds "Altglas". Shorter words and numbers match only at the start of a word, because otherwise
// they would match almost anything.

/** Words are cut to this length before they are compared. */
const MAX_LENGTH = 64;
/** Replacements for letters that Unicode normalisation does not decompose. */
const FOLDED: Readonly<Record<string, string>> = {
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ð: 'd',
  ħ: 'h',
  ŧ: 't',
  ı: 'i',
  æ: 'ae',
  œ: 'oe',
  ß: 'ss',
  þ: 'th',
  ς: 'σ',
};
const FOLDABLE = new RegExp(`[${Object.keys(FOLDED).join('')}]`, 'g');
/** Scripts that are written without spaces: each letter is a word. */
const UNSPACED = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}]/gu;
const WORD = /[\p{L}\p{N}]+/gu;
/** What is left when a cut splits a surrogate pair. */
const HALF_A_LETTER = /[\ud800-\udbff]$/;

/** Splits a text into runs of letters and digits, in lower case and without accents. */
export function wordsOf(text: string): string[] {
  const folded = text
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .replace(FOLDABLE, (letter) => FOLDED[letter] ?? letter);
  const words = folded.replace(UNSPACED, ' $& ').match(WORD) ?? [];
  return words.map((word) =>
    word.length > MAX_LENGTH ? word.slice(0, MAX_LENGTH).replace(HALF_A_LETTER, '\ufffd') : word,
  );
}

const UMLAUT = /([aou])\u0308/gi;
const APOSTROPHE = /['’]/g;
/** Matches a waste code written in pairs of digits, such as `17 05 03`. Codes are stored without the spaces. */
const PAIRS_OF_DIGITS = /\b\d\d(?:(?:\s+|\.)\d\d){1,2}\b/g;

const joinDigitPairs = (text: string): string => text.replace(PAIRS_OF_DIGITS, (pairs) => pairs.replace(/\D/g, ''));

/** The alternative spelling: Mueller for Müller, OBrien for O'Brien. */
const toAlternativeSpelling = (text: string): string =>
  text.normalize('NFD').replace(UMLAUT, '$1e').replace(APOSTROPHE, '');

/** The distinct words under which a text can be found. */
export function searchTermsOf(text: string): string[] {
  const plain = text.normalize('NFD');
  const other = joinDigitPairs(toAlternativeSpelling(plain));
  return [...new Set(wordsOf(other === plain ? plain : `${plain} ${other}`))];
}

/**
 * Splits a query into words. Returns one list of words for each way of spelling the query: "Müller" gives `[['muller'],
 * ['mueller']]`.
 * A text matches if it contains all the words of any one list. A query without words gives no lists.
 */
export function parseSearchQuery(typed: string): string[][] {
  const plain = joinDigitPairs(typed.normalize('NFD'));
  return [...new Set([plain, toAlternativeSpelling(plain)])]
    .map((spelling) => [...new Set(wordsOf(spelling))])
    .filter((words) => words.length > 0);
}

export const matchesInsideWords = (word: string): boolean => /^\p{L}{3}/u.test(word);

/** A text's search terms, each preceded by a space. Cache it if the text is searched repeatedly. */
export type Searchable = string & { readonly isSearchable: true };

export const toSearchable = (text: string): Searchable => ['', ...searchTermsOf(text)].join(' ') as Searchable;

const toSearchPattern = (word: string): string => (matchesInsideWords(word) ? word : ` ${word}`);

/** @param word a word from `parseSearchQuery` */
export const hasWord = (text: Searchable, word: string): boolean => text.includes(toSearchPattern(word));

/** A blank search matches everything. A search with only punctuation matches nothing. */
export function createSearchMatcher(typed = ''): (text: Searchable) => boolean {
  if (typed.trim() === '') return () => true;
  const readings = parseSearchQuery(typed).map((words) => words.map(toSearchPattern));
  return (text) => readings.some((parts) => parts.every((part) => text.includes(part)));
}

/** Creates a filter for plain strings: `names.filter(matchesSearch('vega tom'))`. */
export function matchesSearch(typed?: string): (text: string) => boolean {
  const fits = createSearchMatcher(typed);
  return (text) => fits(toSearchable(text));
}
