// Reads a fact table as of any position. Ids increase with positions, so any past state is a range of ids.
import type { DatabaseSync } from 'node:sqlite';
import { prepareArrays, type ArrayStatement } from '#event-log';
import type { Columns, ListOptions, Page, Read, Seek } from '../view.ts';
import type { ListSource } from './cursor.ts';
import { decodeRow, type SqlValue } from './columns.ts';
import { FACTS_PER_EVENT, quoteIdentifier, type TableLayout } from './layout.ts';
import { resolveFilter, resolveListRequest, type Filter } from './list-request.ts';
import { withRowDamageDetection } from './rows-damaged.ts';
import type { Scanned } from './temporal-reader.ts';

type ReadRow = Read<Columns>;
type Cells = [id: number, ...SqlValue[]];

const SCAN_PAGE = 500;
const KEY = /^(0|[1-9][0-9]{0,14})\.(0|[1-9][0-9]{0,4})$/;

interface ListStatements {
  readonly oldest: ArrayStatement<Cells>;
  readonly newest: ArrayStatement<Cells>;
  readonly count: ArrayStatement<[number]>;
}

export class FactReader {
  private readonly source: ListSource;
  private readonly layout: TableLayout;
  private readonly valueNumber: (text: string) => number | undefined;
  private readonly byId: ArrayStatement<Cells>;
  private readonly lists: ReadonlyMap<string, ListStatements>;

  constructor(
    db: DatabaseSync,
    source: ListSource,
    layout: TableLayout,
    valueNumber: (text: string) => number | undefined,
  ) {
    this.source = source;
    this.layout = layout;
    this.valueNumber = valueNumber;
    const table = quoteIdentifier(layout.name);
    const cells = ['_id', ...layout.forms.map(({ name }) => quoteIdentifier(name))].join(', ');
    this.byId = prepareArrays(db, `SELECT ${cells} FROM ${table} WHERE _id = ?`);
    this.lists = new Map(
      layout.lists.map(({ at, columns }) => {
        const range = `FROM ${table} WHERE ${columns.length === 0 ? '? = 0' : `${quoteIdentifier(at)} = ?`} AND _id BETWEEN ? AND ?`;
        const preparePageQuery = (order: string) =>
          prepareArrays<Cells>(db, `SELECT ${cells} ${range} ORDER BY _id ${order} LIMIT +?`);
        return [
          at,
          {
            oldest: preparePageQuery('ASC'),
            newest: preparePageQuery('DESC'),
            count: prepareArrays<[number]>(db, `SELECT count(*) ${range}`),
          },
        ];
      }),
    );
  }

  get(position: number, key: string): ReadRow | undefined {
    const [, at, n] = KEY.exec(key) ?? [];
    if (at === undefined || Number(at) > position || Number(n) >= FACTS_PER_EVENT) return undefined;
    const cells = this.byId.get(Number(at) * FACTS_PER_EVENT + Number(n));
    return cells && this.decode(cells);
  }

  list(position: number, options: ListOptions<Columns>): Page<ReadRow> {
    const request = resolveListRequest(this.source, this.layout, position, options);
    const { after, descending, limit } = request;
    const low = after === undefined || descending ? 0 : after + 1;
    const high = after === undefined || !descending ? lastIdAt(position) : Math.min(after - 1, lastIdAt(position));
    const found = this.readPage(request, low, high, limit + 1, descending);
    const rows = found.slice(0, limit).map((cells) => this.decode(cells));
    const last = found[limit - 1];
    return last && found.length > limit ? { rows, next: request.cursorAt(last[0]) } : { rows };
  }

  count(position: number, where: object | undefined): number {
    const filter = resolveFilter(this.layout, where);
    const list = this.findListNumber(filter);
    if (list === undefined) return 0;
    return this.lists.get(filter.list.at)?.count.get(list, 0, lastIdAt(position))?.[0] ?? 0;
  }

  scan(position: number, where: object | undefined, from: number): Scanned {
    const page = this.readPage(resolveFilter(this.layout, where), from, lastIdAt(position), SCAN_PAGE, false);
    const rows = page.map((cells) => this.decode(cells));
    const last = page[SCAN_PAGE - 1];
    return last ? { rows, next: last[0] + 1 } : { rows };
  }

  seeker(position: number, where: object, order: 'oldest' | 'newest'): Seek {
    const filter = resolveFilter(this.layout, where);
    const list = this.findListNumber(filter);
    const statement = this.lists.get(filter.list.at)?.[order];
    if (list === undefined || !statement) return () => undefined;
    return (from) => {
      const [low, high] = order === 'newest' ? [0, Math.min(from, position)] : [from, position];
      const cells = statement.get(list, low * FACTS_PER_EVENT, lastIdAt(high), 1);
      return cells && Math.floor(cells[0] / FACTS_PER_EVENT);
    };
  }

  /** The id at which a scan resumes after this key. */
  idAfter(_position: number, key: string): number {
    const [position = 0, n = 0] = key.split('.').map(Number);
    return position * FACTS_PER_EVENT + n + 1;
  }

  find(): never {
    throw new Error(`${this.layout.name} holds facts, in which nothing is looked for`);
  }

  first(): never {
    throw new Error(`${this.layout.name} holds facts, which are not ordered by anything but their positions`);
  }

  laterThan(): never {
    return this.first();
  }

  private readPage(filter: Filter, low: number, high: number, limit: number, descending: boolean): Cells[] {
    const list = this.findListNumber(filter);
    const statements = this.lists.get(filter.list.at);
    if (list === undefined || !statements) return [];
    return (descending ? statements.newest : statements.oldest).all(list, low, high, limit);
  }

  private decode(cells: Cells): ReadRow {
    const row = withRowDamageDetection(() => decodeRow(this.layout.forms, cells, 1));
    const id = cells[0];
    const position = Math.floor(id / FACTS_PER_EVENT);
    row['key'] = `${position}.${id % FACTS_PER_EVENT}`;
    row['since'] = position;
    return row as ReadRow;
  }

  private findListNumber({ text }: Filter): number | undefined {
    return text === '' ? 0 : this.valueNumber(text);
  }
}

const lastIdAt = (position: number): number => (position + 1) * FACTS_PER_EVENT - 1;
