// Lets a feature contribute to the search.
import type { Provider, Type } from '@nestjs/common';
import { hasWord, type Searchable } from '#engine/kernel/search';
import { valuesProvidedBy } from '#http';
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
 * not grow with the log. The search then drops the candidates that do not match, and ranks the rest.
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

class ProvidedFinder {
  constructor(readonly finder: Finder) {}
}

/** Registers a feature's finder. Put the result in the `providers` of the feature's module. */
export const provideFinder = (finder: Finder): Provider => ({
  provide: Symbol('finder'),
  useValue: new ProvidedFinder(finder),
});

/** The finders of all these modules. */
export class Finders {
  private readonly provided: readonly ProvidedFinder[];

  constructor(modules: readonly Type[]) {
    this.provided = valuesProvidedBy(modules, ProvidedFinder);
  }

  async find(visit: Visit, group: Group, wanted: Wanted): Promise<Candidate[]> {
    const lists = await Promise.all(this.provided.map(async ({ finder }) => finder[group]?.(visit, wanted) ?? []));
    return lists.flat();
  }
}

/** The spellings of one word, in lower case and without accents. The first is the word as it was typed. */
export type Word = readonly string[];

export const contains = (text: Searchable, word: Word): boolean => word.some((spelling) => hasWord(text, spelling));
