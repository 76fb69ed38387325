// Adds a list's total row count, if it is known without reading the whole list.
import type { Page } from '#runtime';

export const TOTAL = {
  type: 'integer',
  minimum: 0,
  description:
    'How many rows the caller can see on all pages. Given on the first page, unless counting would mean reading the whole list.',
};

/**
 * Adds `total` to a first page. `count` is called only if there are more pages, and returns undefined if counting would
 * be costly.
 */
export function withTotal<R>(
  page: Page<R>,
  cursor: string | undefined,
  count: () => number | undefined,
): Page<R> & { readonly total?: number } {
  if (cursor !== undefined) return page;
  const total = page.next === undefined ? page.rows.length : count();
  return total === undefined ? page : { ...page, total };
}
