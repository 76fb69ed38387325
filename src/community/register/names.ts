// Names as registers and people write them: Dr. Tomás Luis Vega is who joined as Tomas Vega, and Juergen is Jürgen.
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
/** Names of more words are compared as a whole. */
const MOST_WORDS = 5;

/** Words of a name, without titles, in one order: registers write the last name first. Where the umlaut was is not told from where there was none. */
function wordsIn(name: string): readonly string[] {
  const words = [...new Set(wordsOf(name).map((word) => word.replace(/([aou])e/g, '$1')))];
  const untitled = words.filter((word) => !TITLES.has(word));
  return (untitled.length > 0 ? untitled : words).toSorted();
}

/** Each choice of two words or more, but not all. */
function partsOf(words: readonly string[]): string[] {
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

/** Two names can be one person's if their whole forms are the same, or the whole one of either is a part of the other. */
export function nameForms(name: string): NameForms {
  const words = wordsIn(name);
  return { words, whole: words.join(' '), parts: partsOf(words) };
}

const written = (name: string): string =>
  (
    name
      .normalize('NFC')
      .toLowerCase()
      .match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
  )
    .toSorted()
    .join(' ');

/** Whether a name has changed, and is not only written in another order. */
export const isRenamed = (before: string, now: string): boolean => written(before) !== written(now);
