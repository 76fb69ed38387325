import type { Columns, Page, Read, TableReader } from './view.ts';

/** A table whose rows pass through `show`. A row for which that returns undefined is left out, but still counted. */
export function mapRows<C extends Columns>(
  table: TableReader<C>,
  show: (row: Read<C>) => Read<C> | undefined,
): TableReader<C> {
  function* showAll(rows: Iterable<Read<C>>) {
    for (const row of rows) {
      const shown = show(row);
      if (shown) yield shown;
    }
  }
  const showPage = (page: Page<Read<C>>) => ({ ...page, rows: [...showAll(page.rows)] });
  const showIfFound = (row: Read<C> | undefined) => row && show(row);
  return {
    get: (key) => showIfFound(table.get(key)),
    getAt: (key, position) => showIfFound(table.getAt(key, position)),
    require(key) {
      const row = show(table.require(key));
      if (!row) throw new Error(`the row ${key} is left out`);
      return row;
    },
    list: (options) => showPage(table.list(options)),
    find: (options) => showPage(table.find(options)),
    count: (where) => table.count(where),
    scan: (where, after) => showAll(table.scan(where, after)),
    first: (...asked) => [...showAll(table.first(...asked))],
    laterThan: (...asked) => [...showAll(table.laterThan(...asked))],
    changedAfter: (position) => showAll(table.changedAfter(position)),
  };
}
