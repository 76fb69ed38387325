// Sorts names for display.

/** English, German and Portuguese sort alike. Numbers sort by value, so Bay 2 comes before Bay 10. */
export const compareNames = new Intl.Collator('en', { numeric: true }).compare;

export const sortByName = <T extends { readonly name: string }>(some: Iterable<T>): T[] =>
  [...some].sort((a, b) => compareNames(a.name, b.name));
