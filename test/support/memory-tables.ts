// A view's tables in memory, with every version of every row. Queries can read them without a database.
import { instantOf, msOf, type EventCatalogue, type Recorded } from '#kernel';
import type { Columns, FindOptions, ListOptions, Page, Read, ReaderOf, Row, TableReader, Tables, View } from '#runtime';
import { matchesSearch } from '#engine/kernel/search';

type Cells = Readonly<Record<string, unknown>>;
type Table = Tables[string];

interface Version {
  readonly row: Cells;
  readonly from: number;
  /** Infinity while the version is current. */
  to: number;
}

const sameValue = (a: unknown, b: unknown): boolean =>
  a === b || (typeof a === 'object' && JSON.stringify(a) === JSON.stringify(b));

/** A value as it would be read back from the database. */
function kept(column: string, value: unknown): unknown {
  if (value === null) return null;
  if (column.startsWith('text')) return (value as string).toWellFormed();
  if (column.startsWith('instant')) return instantOf(msOf(value as string));
  return column.startsWith('json') ? JSON.parse(JSON.stringify(value).toWellFormed()) : value;
}

const keptRow = (columns: Columns, row: object): Cells =>
  Object.fromEntries(
    Object.entries(columns)
      .filter(([name]) => name in row)
      .map(([name, type]) => [name, kept(type, (row as Cells)[name])]),
  );

/** Every version of a table's rows, by key, in the order in which the keys first appeared. */
class RememberedRows {
  readonly versions = new Map<string, Version[]>();
  private readonly table: Table;
  private readonly place: { readonly position: number };
  private facts = { position: 0, added: 0 };

  constructor(table: Table, place: { readonly position: number }) {
    this.table = table;
    this.place = place;
  }

  add(row: object): void {
    const { position } = this.place;
    if (this.facts.position !== position) this.facts = { position, added: 0 };
    this.versions.set(`${position}.${this.facts.added++}`, [
      { row: keptRow(this.table.columns, row), from: position, to: Infinity },
    ]);
  }

  open(key: string, row: object): void {
    if (this.last(key)) throw new Error(`row ${key} is open already`);
    const versions = this.versions.get(key.toWellFormed()) ?? [];
    versions.push({ row: keptRow(this.table.columns, row), from: this.place.position, to: Infinity });
    this.versions.set(key.toWellFormed(), versions);
  }

  change(key: string, patch: object): void {
    const { row } = this.opened(key);
    const changed = { ...row, ...keptRow(this.table.columns, patch) };
    if (sameValue(row, changed)) return;
    this.close(key);
    this.open(key, changed);
  }

  put(key: string, row: object): void {
    if (this.last(key)) this.change(key, row);
    else this.open(key, row);
  }

  close(key: string): void {
    this.opened(key).to = this.place.position;
  }

  cell(key: string, column: string): unknown {
    return this.current(key)?.[column];
  }

  current(key: string): Cells | undefined {
    return this.last(key)?.row;
  }

  require(key: string): Cells {
    return this.opened(key).row;
  }

  private last(key: string): Version | undefined {
    return this.versions.get(key.toWellFormed())?.findLast(({ to }) => to === Infinity);
  }

  private opened(key: string): Version {
    const version = this.last(key);
    if (!version) throw new Error(`no row ${key} is open`);
    return version;
  }
}

function rowAt(key: string, versions: readonly Version[], position: number): Read<Columns> | undefined {
  const valid = versions.findLast(({ from, to }) => from <= position && position < to);
  return valid && { ...valid.row, key, since: valid.from };
}

class MemoryTable implements TableReader<Columns> {
  private readonly table: Table;
  private readonly rows: readonly Read<Columns>[];
  readonly getAt: TableReader<Columns>['getAt'];

  constructor(table: Table, remembered: RememberedRows, position: number) {
    this.table = table;
    this.getAt = (key, earlier) =>
      rowAt(key.toWellFormed(), remembered.versions.get(key.toWellFormed()) ?? [], Math.min(earlier, position));
    this.rows = [...remembered.versions].flatMap(([key, versions]) => rowAt(key, versions, position) ?? []);
  }

  get(key: string): Read<Columns> | undefined {
    return this.rows.find((row) => row.key === key.toWellFormed());
  }

  require(key: string): Read<Columns> {
    const row = this.get(key);
    if (!row) throw new Error(`no row ${key}`);
    return row;
  }

  list({ where, after, limit = 50, order = 'oldest' }: ListOptions<Columns> = {}): Page<Read<Columns>> {
    const listed = [...this.scan(where)];
    if (order === 'newest') listed.reverse();
    const from = after === undefined ? 0 : Number(after);
    const rows = listed.slice(from, from + limit);
    return from + limit < listed.length ? { rows, next: String(from + limit) } : { rows };
  }

  find({ text, names, where = {}, after, limit = 50, order = 'oldest' }: FindOptions<Columns>): Page<Read<Columns>> {
    const wanted = Object.entries(keptRow(this.table.columns, where));
    const searched = this.table.kind === 'temporal' ? (this.table.text ?? []) : [];
    if (text !== undefined && searched.length === 0) throw new Error('no column is declared as text');
    const code = this.table.kind === 'temporal' ? this.table.code : undefined;
    const fits = matchesSearch(text);
    const has = (row: Cells): boolean => {
      const name = code === undefined ? undefined : names?.get(row[code] as string);
      return text?.trim() !== '' && fits([...searched.map((column) => row[column]), name].join(', '));
    };
    const found = this.rows.filter(
      (row) =>
        wanted.every(([name, value]) => sameValue((row as Cells)[name], value)) && (text === undefined || has(row)),
    );
    if (order === 'newest') found.reverse();
    const from = after === undefined ? 0 : Number(after);
    const rows = found.slice(from, from + limit);
    return from + limit < found.length ? { rows, next: String(from + limit) } : { rows };
  }

  count(where?: Partial<Row<Columns>>): number {
    return [...this.scan(where)].length;
  }

  *scan(where: Partial<Row<Columns>> = {}, after?: string): Generator<Read<Columns>> {
    const wanted = Object.entries(keptRow(this.table.columns, where));
    const named = wanted
      .map(([name]) => name)
      .toSorted()
      .join();
    if (named !== '' && !this.table.lists.some((list) => [...list].sort().join() === named))
      throw new Error(`no list by ${named} is declared`);
    const from = after === undefined ? 0 : this.rows.findIndex(({ key }) => key === after) + 1;
    for (const row of this.rows.slice(from))
      if (wanted.every(([name, value]) => sameValue((row as Cells)[name], value))) yield row;
  }

  changedAfter(position: number): Iterable<Read<Columns>> {
    return this.rows.filter(({ since }) => since > position);
  }

  seeker(where: Partial<Row<Columns>>, order: 'oldest' | 'newest'): (from: number) => number | undefined {
    const positions = [...this.scan(where)].map(({ since }) => since);
    return (from) => (order === 'oldest' ? positions.find((at) => at >= from) : positions.findLast((at) => at <= from));
  }

  first(column: string, upTo?: string, limit = 50): readonly Read<Columns>[] {
    const ordered = this.table.kind === 'temporal' ? this.table.ordered : [];
    if (!ordered.includes(column)) throw new Error(`the table is not declared as ordered by ${column}`);
    const msOfRow = (row: Read<Columns>): number => msOf((row as Cells)[column] as string);
    const dated = this.rows.filter(
      (row) => (row as Cells)[column] !== null && (upTo === undefined || msOfRow(row) <= msOf(upTo)),
    );
    return dated.toSorted((a, b) => msOfRow(a) - msOfRow(b)).slice(0, limit);
  }

  laterThan(column: string, instant: string): readonly Read<Columns>[] {
    const dated = new Set(this.first(column, undefined, Infinity));
    return this.rows.filter((row) => dated.has(row) && msOf((row as Cells)[column] as string) > msOf(instant));
  }
}

/** A simple reference model of a view, which can be read as of any position. */
export class RememberedView<T extends Tables = Tables> {
  private readonly view: View<T>;
  private readonly catalogue: EventCatalogue | undefined;
  private readonly place = { position: 0 };
  private readonly tables: Readonly<Record<string, RememberedRows>>;

  constructor(view: View<T>, events: Iterable<Recorded> = [], catalogue?: EventCatalogue) {
    this.view = view;
    this.catalogue = catalogue;
    this.tables = Object.fromEntries(
      Object.entries(view.tables).map(([name, table]) => [name, new RememberedRows(table, this.place)]),
    );
    for (const event of events) this.project(event);
  }

  project(event: Recorded): void {
    const handlers = this.view.project as Readonly<Record<string, (...args: unknown[]) => void>>;
    this.place.position = event.position;
    if (event.type !== 'FormatNoticed') handlers['*']?.(event, this.tables, this.catalogue);
    handlers[event.type]?.(event, this.tables, this.catalogue);
  }

  at(position: number): ReaderOf<T> {
    const tables = Object.entries(this.tables).map(([name, rows]) => [
      name,
      new MemoryTable(this.view.tables[name] as Table, rows, position),
    ]);
    return Object.fromEntries(tables) as ReaderOf<T>;
  }

  /** Every version of every row that can be read at some position. */
  history(): (Version & { readonly table: string; readonly key: string })[] {
    return Object.entries(this.tables).flatMap(([table, { versions }]) =>
      [...versions].flatMap(([key, all]) =>
        all.filter(({ from, to }) => from < to).map((one) => ({ table, key, ...one })),
      ),
    );
  }

  /** Every key that a table ever had, and every version's row. */
  everIn(table: keyof T & string): { readonly keys: string[]; readonly rows: Cells[] } {
    const { versions } = this.tables[table] as RememberedRows;
    return { keys: [...versions.keys()], rows: [...versions.values()].flatMap((of) => of.map(({ row }) => row)) };
  }
}

/** The tables as they stand after the events. */
export const tablesAfter = <T extends Tables>(view: View<T>, events: readonly Recorded[]): ReaderOf<T> =>
  new RememberedView(view, events).at(events.at(-1)?.position ?? 0);
