// Opens a view file for reading, and gives access to its tables as of a position.
import type { DatabaseSync, StatementSync } from 'node:sqlite';
import type { Checkpoint, LogReader } from '#event-log';
import type { Columns, FactsReader, FindOptions, ListOptions, ReaderOf, Tables, View } from '../view.ts';
import { hash53 } from './columns.ts';
import { FactReader } from './fact-reader.ts';
import { FACTS_PER_EVENT, layoutOf, type TableLayout } from './layout.ts';
import { Memo, MEMO } from './memo.ts';
import { TemporalReader, type Scanned } from './temporal-reader.ts';
import { openViewFile, readCheckpoint } from './view-file.ts';

const FIRST = 50;

export class ViewReader {
  readonly path: string;
  readonly memo: Memo;
  private readonly db: DatabaseSync;
  private readonly layout: readonly TableLayout[];
  private readonly open: (table: TableLayout) => TemporalReader | FactReader;
  /**
   * The table readers, each created on first use. Preparing every table's statements up front would slow down each
   * start.
   */
  private readonly tables = new Map<string, TemporalReader | FactReader>();
  private readonly valueNumber: StatementSync;

  /** @throws ViewFileUnusable */
  constructor(path: string, view: View, log: Pick<LogReader, 'chainAt'>) {
    this.path = path;
    this.memo = new Memo(path);
    this.db = openViewFile(path, view, log, 'read').db;
    this.valueNumber = this.db.prepare('SELECT n FROM "~values" WHERE hash = ? AND value = ?');
    const valueNumber = (text: string) => (this.valueNumber.get(hash53(text), text) as { n: number } | undefined)?.n;
    const { name, version } = view;
    const source = { name, version, chainAt: (position: number) => log.chainAt(position) };
    this.layout = layoutOf(view);
    this.open = (table) =>
      table.kind === 'facts'
        ? new FactReader(this.db, source, table, valueNumber)
        : new TemporalReader(this.db, source, table, valueNumber);
  }

  checkpoint(): Checkpoint {
    return readCheckpoint(this.path, this.db);
  }

  table(name: string): TemporalReader | FactReader {
    const opened = this.tables.get(name);
    if (opened) return opened;
    const layout = this.layout.find((one) => one.name === name);
    if (!layout) throw new Error(`${this.path} has no table ${name}`);
    const table = this.open(layout);
    this.tables.set(name, table);
    return table;
  }

  close(): void {
    if (this.db.isOpen) this.db.close();
  }
}

/**
 * Gives access to a view's tables as of a position.
 * @param reader returns the view's current file. It may change between reads, which is safe because a rebuilt file
 * gives the same results.
 * @param onFailed converts an error from a read into the error to throw
 */
export function tablesAt<T extends Tables>(
  view: View<T>,
  position: number,
  reader: () => ViewReader,
  onFailed: (error: unknown) => unknown = (error) => error,
): ReaderOf<T> {
  const withErrorMapping = <R>(read: () => R): R => {
    try {
      return read();
    } catch (error) {
      throw onFailed(error);
    }
  };
  // Each page uses the current file, because a rebuild may swap the file during a scan.
  function* scanFrom(name: string, where: object | undefined, first: number) {
    for (let from: number | undefined = first; from !== undefined;) {
      const at: number = from;
      const { rows, next }: Scanned = withErrorMapping(() => reader().table(name).scan(position, where, at));
      yield* rows;
      from = next;
    }
  }
  function* changedAfter(name: string, earlier: number) {
    if (view.tables[name]?.kind === 'facts') return yield* scanFrom(name, undefined, (earlier + 1) * FACTS_PER_EVENT);
    const table = () => reader().table(name) as TemporalReader;
    for (const id of withErrorMapping(() => table().listChangedIds(earlier))) {
      const row = withErrorMapping(() => table().getById(position, id));
      if (row && row.since > earlier) yield row;
    }
  }
  const tables = Object.keys(view.tables).map((name): [string, FactsReader<Columns>] => [
    name,
    {
      get: (key) => withErrorMapping(() => reader().table(name).get(position, key)),
      getAt: (key, earlier) => withErrorMapping(() => reader().table(name).get(Math.min(earlier, position), key)),
      require(key) {
        const row = withErrorMapping(() => reader().table(name).get(position, key));
        if (!row) throw new Error(`view ${view.name} has no ${name} ${key} at position ${position}`);
        return row;
      },
      list: (options: ListOptions<Columns> = {}) =>
        withErrorMapping(() => reader().table(name).list(position, options)),
      find: (options: FindOptions<Columns>) => withErrorMapping(() => reader().table(name).find(position, options)),
      count: (where) => withErrorMapping(() => reader().table(name).count(position, where)),
      *scan(where, after) {
        const first = after === undefined ? 0 : withErrorMapping(() => reader().table(name).idAfter(position, after));
        yield* scanFrom(name, where, first);
      },
      changedAfter: (earlier) => changedAfter(name, earlier),
      first: (column, upTo, limit = FIRST) =>
        withErrorMapping(() => reader().table(name).first(position, column, upTo, limit)),
      laterThan: (column, instant) => withErrorMapping(() => reader().table(name).laterThan(position, column, instant)),
      seeker(where, order) {
        const seek = withErrorMapping(() => (reader().table(name) as FactReader).seeker(position, where, order));
        return (from) => withErrorMapping(() => seek(from));
      },
    },
  ]);
  return Object.fromEntries([...tables, [MEMO, () => withErrorMapping(() => reader().memo)]]) as ReaderOf<T>;
}
