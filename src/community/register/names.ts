// Matches names as registers and people write them: Dr. Tomás Luis Vega matches Tomas Vega, and Juergen matches Jürgen.
import { wordsOf } from '#runtime';

const TITLES = new Set([
  'dr',
  'prof',
  'professor',
  'dipl',
  'ing',
  'mag',
  'med',
  'jur',
  'phil',
  'rer',
  'nat',
  'pol',
  'hc',
  'phd',
  'msc',
  'bsc',
  'ma',
  'ba',
  'herr',
  'frau',
  'mr',
  'mrs',
  'ms',
  'miss',
  'sir',
]);
/** A name with more words than this is compared only as a whole, not by its parts. */
const MAX_WORDS = 5;

/**
 * Splits a name into words and drops titles. The words are sorted, because registers often put the last name first.
 * "ü", "ue" and "u" are treated alike.
 */
function normaliseNameWords(name: string): readonly string[] {
  const words = [...new Set(wordsOf(name).map((word) => word.replace(/([aou])e/g, '$1')))];
  const untitled = words.filter((word) => !TITLES.has(word));
  return (untitled.length > 0 ? untitled : words).toSorted();
}

/** Every subset of two or more words, except the whole name. */
function partialNamesOf(words: readonly string[]): string[] {
  if (words.length > MAX_WORDS) return [];
  const parts: string[] = [];
  for (let chosen = 1; chosen < 2 ** words.length - 1; chosen += 1) {
    const part = words.filter((_, at) => (chosen & (1 << at)) !== 0);
    if (part.length > 1) parts.push(part.join(' '));
  }
  return parts;
}

export interface NameForms {
  readonly words: readonly string[];
  readonly whole: string;
  /** Shorter forms of the name, each with one or more words left out. */
  readonly parts: readonly string[];
}

/**
 * Builds the forms by which names are compared. Two names may belong to the same person if their `whole` forms are
 * equal, or if the `whole` of one is among the `parts` of the other.
 */
export function buildNameForms(name: string): NameForms {
  const words = normaliseNameWords(name);
  return { words, whole: words.join(' '), parts: partialNamesOf(words) };
}

const toComparableSpelling = (name: string): string =>
  (
    name
      .normalize('NFC')
      .toLowerCase()
      .match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
  )
    .toSorted()
    .join(' ');

/** Whether a name has really changed. Word order, case and punctuation do not count. */
export const isRenamed = (before: string, now: string): boolean =>
  toComparableSpelling(before) !== toComparableSpelling(now);
