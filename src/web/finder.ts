// Lets a feature contribute to the search.
import { hasWord, type Searchable } from '#engine/kernel/search';
import type { Instant } from '#kernel';
import type { Visit } from './visit.ts';

/** The groups of results, in the order in which equally good ones are shown. */
export const GROUPS = [
  'decisions',
  'materials',
  'lots',
  'meetings',
  'places',
  'parties',
  'people',
  'defence',
  'disputes',
  'stories',
] as const;
export type Group = (typeof GROUPS)[number];

/** What to look for. Pass it to a table's `find` as it is. */
export interface Wanted {
  readonly anyOf: readonly Word[];
  readonly limit: number;
}

/** Something that the reader may see, and that may match. */
export interface Candidate {
  /** Of several candidates with one id, only the best is shown. Defaults to `href`. */
  readonly id?: string;
  readonly href: string;
  readonly title: string;
  /** Longer texts. If a word is found only there, an excerpt is shown. */
  readonly texts?: readonly (string | null)[];
  /** Other words that it is found by, such as a number. They get no excerpt. */
  readonly keywords?: string;
  /** Newer candidates come first. */
  readonly at?: Instant;
  /** Its state and date, as a few short phrases. Only called for the results that are shown. */
  readonly describe: () => readonly (string | false | null)[];
}

type Find = (visit: Visit, wanted: Wanted) => readonly Candidate[] | Promise<readonly Candidate[]>;

/**
 * Lists candidates for one or more groups. A finder must leave out all that the reader may not see, and its cost must
 * not grow with the log. The search then drops the candidates that do not match, and ranks the rest. List the finder
 * in site/search/finders.ts.
 */
export type Finder = Readonly<Partial<Record<Group, Find>>>;

/** Shares a look-up between the finders of one search, which all get the same `wanted`. */
export function oncePerSearch<T>(lookUp: (visit: Visit, wanted: Wanted) => Promise<T>): typeof lookUp {
  const results = new WeakMap<Wanted, Promise<T>>();
  return (visit, wanted) => {
    const result = results.get(wanted) ?? lookUp(visit, wanted);
    results.set(wanted, result);
    return result;
  };
}

/** The spellings of one word, in lower case and without accents. The first is the word as it was typed. */
export type Word = readonly string[];

export const contains = (text: Searchable, word: Word): boolean => word.some((spelling) => hasWord(text, spelling));
