// Sorts names for display.
import { compareNames } from '#engine/kernel/names';

export const sortByName = <T extends { readonly name: string }>(some: Iterable<T>): T[] =>
  [...some].sort((a, b) => compareNames(a.name, b.name));
