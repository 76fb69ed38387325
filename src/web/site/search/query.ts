// Works out what a typed question is about: "last year's decision about the pallets" is about "pallet".
import { parseSearchQuery, wordsOf } from '#engine/kernel/search';
import type { Words } from '#web/visit.ts';
import type { Word } from '#web/finder.ts';

export interface Query {
  /** The words to search for. */
  readonly words: readonly Word[];
  /** Words that name a kind of thing or a time. They change the order of the results, but find none. */
  readonly hints: readonly Word[];
  /** All that was typed, for recognising a whole title. */
  readonly phrase: string;
}

type Vocabulary = Words['search']['vocabulary'];

const MAX_WORDS = 8;
/** Below this length, cutting off an ending would match too many other words. */
export const MIN_STEM_LENGTH = 4;

export const toPhrase = (text: string): string => wordsOf(text).join(' ');

/** Splits a text into words, with both spellings of an umlaut. */
function splitIntoWords(typed: string): Word[] {
  const [plain = [], other = []] = parseSearchQuery(typed.replaceAll(/['’]/g, ' '));
  return plain.map((word, n) => [...new Set([word, (other.length === plain.length && other[n]) || word])]);
}

/** @param vocabularies those of the languages that the question may be in */
export function parseQuery(typed: string, vocabularies: readonly Vocabulary[]): Query {
  const listOf = (pick: (vocabulary: Vocabulary) => string): string[] => wordsOf(vocabularies.map(pick).join(' '));
  const endings = listOf((one) => one.endings);
  const stem = (word: string): string => {
    if (/\d/.test(word)) return word;
    const ending = endings.find((one) => word.endsWith(one) && word.length - one.length >= MIN_STEM_LENGTH);
    return ending === undefined ? word : word.slice(0, -ending.length);
  };
  const fillers = listOf((one) => one.fillers);
  const hinting = listOf(({ times, seasons, kinds }) =>
    [times, ...Object.values(seasons), ...Object.values(kinds)].join(' '),
  );
  const isHint = (word: Word): boolean => word.some((spelling) => hinting.includes(spelling));

  const all = splitIntoWords(typed);
  const meaningful = all.filter((word) => !word.some((spelling) => fillers.includes(spelling)));
  const subjects = meaningful.filter((word) => !isHint(word));
  const words = [subjects, meaningful].find(({ length }) => length > 0) ?? all;
  // The whole word stays, because an index may give up on a stem that starts too many words.
  const withStems = (some: readonly Word[]): Word[] =>
    some.slice(0, MAX_WORDS).map((word) => [...new Set([...word, ...word.map(stem)])]);
  return { words: withStems(words), hints: withStems(meaningful.filter(isHint)), phrase: toPhrase(typed) };
}

/** The longest word to respell. Each letter costs another look-up in every index. */
const MAX_RESPELLED_LENGTH = 14;

/** A word's spellings with one consonant doubled or none, so that "palets" finds "pallets". */
function respell(word: string): string[] {
  if (word.length < MIN_STEM_LENGTH || word.length > MAX_RESPELLED_LENGTH) return [];
  const single = word.replaceAll(/([a-z])\1/g, '$1');
  const doubled = [...single.matchAll(/(?<=[aeiou])[bcdfgklmnprstz]/g)].map(
    ({ index }) => single.slice(0, index + 1) + single.slice(index),
  );
  return [single, ...doubled];
}

const stemsOf = (word: Word): Word =>
  word.filter((one) => !word.some((other) => other !== one && one.startsWith(other)));

/** The same query, forgiving mistakes with double letters. */
export const withSimilarSpellings = (query: Query): Query => ({
  ...query,
  words: query.words.map((word) => [...new Set([...word, ...stemsOf(word).flatMap(respell)])]),
});
