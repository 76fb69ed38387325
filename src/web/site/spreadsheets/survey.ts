// Finds out which columns a list needs, page by page, without holding its rows.
import type { PagedRows } from '#http';
import { INSTANT, isUuid } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { isQuantity, type Column, type Row } from './columns.ts';

/** These hold a different id in nearly every row, and never one with a name. Looking them up would take seconds. */
const NAMELESS = /^(lot|otherLot|command)(Id)?$/;

const isNameless = (row: Row, property: string): boolean =>
  NAMELESS.test(property) || ('material' in row && (property === 'key' || property === 'id'));

function kindOf(visit: Visit, row: Row, property: string): string {
  const value = row[property];
  if (value === null) return 'null';
  if (typeof value !== 'string') return isQuantity(value) ? 'quantity' : typeof value;
  if (isUuid(value)) return isNameless(row, property) || visit.nameOf(value) === undefined ? 'id' : 'named id';
  return INSTANT.test(value) ? 'instant' : 'text';
}

/**
 * Picks the first row with each set of properties, and the first with each kind of value in each property. Which
 * properties a list has, and what they hold, can then be asked of these few rows.
 * @param reshape applied to each row first
 */
export async function sampleRows(visit: Visit, pages: PagedRows, reshape = (row: Row) => row): Promise<Row[]> {
  const samples = new Set<Row>();
  const shapes = new Set<string>();
  const kinds = new Map<string, Set<string>>();
  for await (const page of pages) {
    for (const row of page.map(reshape)) {
      const names = Object.keys(row);
      if (shapes.size < shapes.add(names.join()).size) samples.add(row);
      for (const name of names) {
        const seen = kinds.get(name) ?? new Set();
        if (seen.size === 0) kinds.set(name, seen);
        if (seen.size < seen.add(kindOf(visit, row, name)).size) samples.add(row);
      }
    }
  }
  return [...samples];
}

/** Leaves out the optional columns that no row needs. */
export async function keepNeededColumns(columns: readonly Column[], pages: PagedRows): Promise<Column[]> {
  const unmet = new Set(columns.flatMap(({ isNeededBy }) => isNeededBy ?? []));
  for await (const page of pages) {
    for (const isNeededBy of unmet) if (page.some(isNeededBy)) unmet.delete(isNeededBy);
    if (unmet.size === 0) break;
  }
  return columns.filter(({ isNeededBy }) => !isNeededBy || !unmet.has(isNeededBy));
}
