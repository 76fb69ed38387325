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
/** Longer names are compared only as a whole. */
const MOST_WORDS = 5;

/**
 * A name's words without titles, sorted because registers put the last name first. "ü", "ue" and "u" are treated alike.
 */
function normaliseNameWords(name: string): readonly string[] {
  const words = [...new Set(wordsOf(name).map((word) => word.replace(/([aou])e/g, '$1')))];
  const untitled = words.filter((word) => !TITLES.has(word));
  return (untitled.length > 0 ? untitled : words).toSorted();
}

/** Every subset of two or more words, except the whole name. */
function partialNamesOf(words: readonly string[]): string[] {
  if (words.length > MOST_WORDS) return [];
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
  /** The name with some forenames left out. */
  readonly parts: readonly string[];
}

/**
 * Two names may be the same person's if their `whole` forms match, or if one's `whole` is among the other's `parts`.
 */
export function nameForms(name: string): NameForms {
  const words = normaliseNameWords(name);
  return { words, whole: words.join(' '), parts: partialNamesOf(words) };
}

const sortedSpelling = (name: string): string =>
  (
    name
      .normalize('NFC')
      .toLowerCase()
      .match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
  )
    .toSorted()
    .join(' ');

/** Whether a name has really changed. Word order, case and punctuation do not count. */
export const isRenamed = (before: string, now: string): boolean => sortedSpelling(before) !== sortedSpelling(now);
