// Puts a workbook's rows in the order of their page. CSV files keep the order of the API.
import type { PagedRows } from '#http';
import { sortByName } from '#web/kit/order.ts';
import type { Row } from './columns.ts';

/** Holds all rows in memory, so it is not for the lists that grow with every load. */
export async function sortRowsByName(pages: PagedRows, nameOf: (row: Row) => unknown): Promise<Row[]> {
  const named = [];
  for await (const page of pages) named.push(...page.map((row) => ({ row, name: String(nameOf(row)) })));
  return sortByName(named).map(({ row }) => row);
}
