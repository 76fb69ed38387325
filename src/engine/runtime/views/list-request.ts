// Validates a read's filter, cursor and limit against the table's declaration.
import type { Columns, FindOptions, ListOptions } from '../view.ts';
import type { SqlValue } from './columns.ts';
import { encodeCursor, decodeCursor, type CursorScope, type ListSource } from './cursor.ts';
import { encodeListValues, type ListLayout, type TableLayout } from './layout.ts';

/** One of a table's lists, with its encoded filter values. `text` is '' for the list of all rows. */
export interface Filter {
  readonly list: ListLayout;
  readonly text: string;
}

function columnIndexOf(table: TableLayout, name: string): number {
  const index = table.columnIndex.get(name);
  if (index === undefined) throw new Error(`${table.name} has no column ${name}`);
  return index;
}

const encodeColumnValue = (table: TableLayout, index: number, value: unknown): SqlValue =>
  (table.forms[index] as TableLayout['forms'][number]).encode(value);

/** @throws Error if the filter matches no declared list, which is a bug in the caller */
export function resolveFilter(table: TableLayout, where: object | undefined): Filter {
  const values: SqlValue[] = [];
  let named = 0;
  for (const [name, value] of Object.entries(where ?? {})) {
    const index = columnIndexOf(table, name);
    values[index] = encodeColumnValue(table, index, value);
    named++;
  }
  const list = table.lists.find(
    ({ columns }) => columns.length === named && columns.every((i) => values[i] !== undefined),
  );
  if (!list) throw new Error(`${table.name} has no list by ${Object.keys(where ?? {}).join(', ')}`);
  return { list, text: named === 0 ? '' : encodeListValues(list, values) };
}

export interface PageRequest {
  readonly descending: boolean;
  readonly limit: number;
  /** The id of the previous page's last row. */
  readonly after: number | undefined;
  readonly cursorAt: (id: number) => string;
}

export interface ListRequest extends Filter, PageRequest {}

/** A search: the list to start from, and the conditions to check on each row. */
export interface FindRequest extends Filter, PageRequest {
  readonly match: string | undefined;
  readonly names: ReadonlyMap<string, string> | undefined;
  /** Pairs of a column index and the value that it must have. */
  readonly sieve: readonly (readonly [column: number, value: SqlValue])[];
}

const PAGE = 50;
const GREATEST_PAGE = 500;

/** @throws InvalidCursor, or Error for an undeclared list or a limit out of range */
export function resolveListRequest(
  source: ListSource,
  table: TableLayout,
  position: number,
  options: ListOptions<Columns>,
): ListRequest {
  const filter = resolveFilter(table, options.where);
  return { ...filter, ...resolvePageRequest(source, table, position, options, `${filter.list.at} ${filter.text}`) };
}

/** @throws InvalidCursor, or Error for a text search on a table without text columns or a limit out of range */
export function resolveFindRequest(
  source: ListSource,
  table: TableLayout,
  position: number,
  options: FindOptions<Columns>,
): FindRequest {
  const { text, anyOf, names, where = {} } = options;
  if ((text ?? anyOf) !== undefined && !table.text) throw new Error(`${table.name} has no columns declared as text`);
  const sieve = Object.entries(where).map(
    ([name, value]) =>
      [columnIndexOf(table, name), encodeColumnValue(table, columnIndexOf(table, name), value)] as const,
  );
  const given = new Map(sieve);
  // Start from an index whose columns are all in the filter. Pick the one with the most columns, because it leaves the
  // fewest rows to check.
  const list = table.lists
    .filter(({ columns }) => columns.every((i) => given.has(i)))
    .reduce((a, b) => (b.columns.length > a.columns.length ? b : a));
  const values: SqlValue[] = [];
  for (const [i, value] of sieve) values[i] = value;
  const asked = JSON.stringify([text ?? null, sieve.toSorted(([a], [b]) => a - b)]);
  return {
    list,
    text: list.columns.length === 0 ? '' : encodeListValues(list, values),
    match: text,
    names,
    sieve,
    ...resolvePageRequest(source, table, position, options, `find ${asked}`),
  };
}

function resolvePageRequest(
  source: ListSource,
  table: TableLayout,
  position: number,
  options: Pick<ListOptions<Columns>, 'after' | 'limit' | 'order'>,
  list: string,
): PageRequest {
  const { limit = PAGE, order = 'oldest', after } = options;
  if (!Number.isInteger(limit) || limit < 1 || limit > GREATEST_PAGE)
    throw new RangeError(`a page has 1 to ${GREATEST_PAGE} rows, not ${limit}`);
  const scope: CursorScope = { source, table: table.name, list, order };
  return {
    descending: order === 'newest',
    limit,
    after: after === undefined ? undefined : decodeCursor(scope, after),
    cursorAt: (id) => encodeCursor(scope, position, id),
  };
}
