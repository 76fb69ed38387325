// Reads a temporal table as of any position that the file has reached.
// Rows keep their history, so a read as of a position is stable even while the file advances. It therefore needs no
// transaction and leaves no statement open.
import type { DatabaseSync } from 'node:sqlite';
import { msOf } from '#kernel';
import { prepareArrays, type ArrayStatement } from '#event-log';
import type { Columns, FindOptions, ListOptions, Page, Read } from '../view.ts';
import type { ListSource } from './cursor.ts';
import { decodeRow, hash53, type SqlValue } from './columns.ts';
import { countMembersAt, LAST_ID, readMembersInRange, type HistorySource, type Member } from './history-query.ts';
import { LatestMatches } from './latest-matches.ts';
import { quoteIdentifier, toTreeSecond, type TableLayout } from './layout.ts';
import {
  resolveFilter,
  resolveFindRequest,
  resolveListRequest,
  type Filter,
  type FindRequest,
  type PageRequest,
} from './list-request.ts';
import { withRowDamageDetection } from './rows-damaged.ts';
import { TextReader } from './text-reader.ts';

type ReadRow = Read<Columns>;
/** A past version that is found by its key has null for the key. */
type Cells = [id: number, key: string | null, from: number, to: number | null, ...SqlValue[]];

const SCAN_PAGE = 500;
/** A filtered search with `anyOf` gives up after checking this many rows for each one that it was asked for. */
const CHECKED_PER_ROW = 20;

/** One page of a scan. `next` is the id at which the next page starts, if there is one. */
export interface Scanned {
  readonly rows: readonly ReadRow[];
  readonly next?: number;
}

export class TemporalReader {
  private readonly source: ListSource;
  private readonly layout: TableLayout;
  private readonly valueNumber: (text: string) => number | undefined;
  /**
   * `byKey` and `byId` find a row's version at a position. They try the latest version first, and look in the table of
   * past versions only if the latest is too new.
   */
  private readonly byKey: ArrayStatement<Cells>;
  private readonly byId: ArrayStatement<Cells>;
  private readonly idsChangedAfter: ArrayStatement<[number]>;
  private readonly trees: ReadonlyMap<string, HistorySource>;
  private readonly text: TextReader | undefined;
  private readonly latest: LatestMatches | undefined;

  constructor(
    db: DatabaseSync,
    source: ListSource,
    layout: TableLayout,
    valueNumber: (text: string) => number | undefined,
  ) {
    this.source = source;
    this.layout = layout;
    this.valueNumber = valueNumber;
    const columns = layout.forms.map(({ name }) => quoteIdentifier(name));
    const own = quoteIdentifier(layout.name);
    const past = quoteIdentifier(`${layout.name}~past`);
    const prepareVersionQuery = (by: string, id: string, key: string) =>
      prepareArrays<Cells>(
        db,
        `SELECT ${['_id', '_key', '_from', '_to', ...columns].join(', ')} FROM ${own} WHERE ${by} AND _from <= ? UNION ALL SELECT * FROM ` +
          `(SELECT ${['_id', key, '_from', '_to', ...columns].join(', ')} FROM ${past} p WHERE _id = ${id} AND _from <= ? ORDER BY _from DESC LIMIT 1)`,
      );
    this.byKey = prepareVersionQuery(
      '_hash = ? AND _key = ?',
      `(SELECT _id FROM ${own} WHERE _hash = ? AND _key = ?)`,
      'NULL',
    );
    this.byId = prepareVersionQuery('_id = ?', '?', `(SELECT _key FROM ${own} t WHERE t._id = p._id)`);
    this.idsChangedAfter = prepareArrays(db, `SELECT _id FROM ${own} WHERE _from > ?`);
    this.text = layout.text && new TextReader(db, layout.text);
    this.latest = layout.text && new LatestMatches(db, layout.text);
    this.trees = new Map([...layout.lists, ...layout.ordered].map(({ at }) => [at, openHistorySource(db, at)]));
  }

  get(position: number, key: string): ReadRow | undefined {
    const wellFormed = key.toWellFormed();
    const hash = hash53(wellFormed);
    const cells = this.byKey.get(hash, wellFormed, position, hash, wellFormed, position);
    if (!cells || !isOpenAt(cells, position)) return undefined;
    return withRowDamageDetection(() => this.decode(cells, wellFormed));
  }

  list(position: number, options: ListOptions<Columns>): Page<ReadRow> {
    const request = resolveListRequest(this.source, this.layout, position, options);
    const list = this.findListNumber(request);
    if (list === undefined) return { rows: [] };
    const { descending, limit } = request;
    const [low, high] = remainingIdRange(request);
    const range = rangeOf(position, list, low, high);
    const members = readMembersInRange(this.historyTreeOf(request.list.at), range, limit + 1, descending);
    const rows = this.readRows(position, members.slice(0, limit));
    const last = members[limit - 1];
    return last && members.length > limit ? { rows, next: request.cursorAt(last.id) } : { rows };
  }

  find(position: number, options: FindOptions<Columns>): Page<ReadRow> {
    const request = resolveFindRequest(this.source, this.layout, position, options);
    const { limit } = request;
    if (options.anyOf) return { rows: this.findLatest(position, options.anyOf, request) };
    const found = this.sift(position, this.candidateIds(position, request), request, limit + 1);
    const rows = withRowDamageDetection(() => found.slice(0, limit).map((cells) => this.decode(cells)));
    const last = found[limit - 1];
    return last && found.length > limit ? { rows, next: request.cursorAt(last[0]) } : { rows };
  }

  private findLatest(position: number, words: readonly (readonly string[])[], request: FindRequest): ReadRow[] {
    const { names, sieve, limit } = request;
    const checked = sieve.length === 0 ? limit : limit * CHECKED_PER_ROW;
    const found = (this.latest as LatestMatches)
      .findIds(words, names, position, { limit, checked })
      .flatMap((ids) => this.sift(position, ids, request, limit));
    const distinct = new Map(found.map((cells) => [cells[0], cells]));
    return withRowDamageDetection(() => [...distinct.values()].map((cells) => this.decode(cells)));
  }

  /** Reads rows until `limit` of them have passed the request's filter. */
  private sift(position: number, ids: Iterable<number>, { sieve }: FindRequest, limit: number): Cells[] {
    const found: Cells[] = [];
    withRowDamageDetection(() => {
      for (const id of ids) {
        const cells = this.cellsAt(position, id);
        if (sieve.every(([column, value]) => cells[4 + column] === value) && found.push(cells) === limit) return;
      }
    });
    return found;
  }

  /** The ids that a search must check, in order: those that match its text, or else all those in its list. */
  private *candidateIds(position: number, request: FindRequest): Generator<number, void> {
    const { descending, match, names } = request;
    let [low, high] = remainingIdRange(request);
    if (match !== undefined) {
      const ids = (this.text as TextReader).findIdsMatching(match, names, position, low, high);
      return yield* descending ? ids.toReversed() : ids;
    }
    const list = this.findListNumber(request);
    while (list !== undefined) {
      const range = rangeOf(position, list, low, high);
      const members = readMembersInRange(this.historyTreeOf(request.list.at), range, SCAN_PAGE, descending);
      for (const { id } of members) yield id;
      const last = members.at(-1)?.id;
      if (last === undefined || members.length < SCAN_PAGE) return;
      if (descending) high = last - 1;
      else low = last + 1;
    }
  }

  count(position: number, where: object | undefined): number {
    const filter = resolveFilter(this.layout, where);
    const list = this.findListNumber(filter);
    if (list === undefined) return 0;
    return countMembersAt(this.historyTreeOf(filter.list.at), rangeOf(position, list));
  }

  /** The id at which a scan resumes after this key. @throws Error if there is no such row */
  idAfter(position: number, key: string): number {
    const hash = hash53(key);
    const cells = this.byKey.get(hash, key, position, hash, key, position);
    if (!cells) throw new Error(`${this.layout.name} has no row ${key} as of ${position}`);
    return cells[0] + 1;
  }

  scan(position: number, where: object | undefined, from: number): Scanned {
    const filter = resolveFilter(this.layout, where);
    const list = this.findListNumber(filter);
    if (list === undefined) return { rows: [] };
    const members = readMembersInRange(this.historyTreeOf(filter.list.at), rangeOf(position, list, from), SCAN_PAGE);
    const rows = this.readRows(position, members);
    const last = members[SCAN_PAGE - 1];
    return last ? { rows, next: last.id + 1 } : { rows };
  }

  first(position: number, column: string, upTo: string | undefined, limit: number): ReadRow[] {
    const ordered = this.requireOrdered(column);
    const last = upTo === undefined ? Infinity : msOf(upTo);
    const tree = this.historyTreeOf(ordered.at);
    const members = readMembersInRange(
      tree,
      { position, low: { list: 0, id: 0 }, high: { list: toTreeSecond(last), id: LAST_ID } },
      limit + 1,
    );
    const cut = members[limit - 1];
    if (members.length > limit && cut) {
      // The tree orders only by whole seconds, so load every row of the last second to find the earliest ones.
      while (members.at(-1)?.list === cut.list || members.length > limit) members.pop();
      members.push(...readMembersInRange(tree, rangeOf(position, cut.list), Infinity));
    }
    return withRowDamageDetection(() => {
      const dated = members
        .map(({ id }) => ({ id, cells: this.cellsAt(position, id) }))
        .map((row) => ({ ...row, ms: row.cells[4 + ordered.column] as number }));
      dated.sort((a, b) => a.ms - b.ms || a.id - b.id);
      const due = dated.filter(({ ms }) => ms <= last).slice(0, limit);
      return due.map(({ cells }) => this.decode(cells));
    });
  }

  laterThan(position: number, column: string, instant: string): ReadRow[] {
    const ordered = this.requireOrdered(column);
    const ms = msOf(instant);
    const range = {
      position,
      low: { list: toTreeSecond(ms), id: 0 },
      high: { list: toTreeSecond(Infinity), id: LAST_ID },
    };
    const members = readMembersInRange(this.historyTreeOf(ordered.at), range, Infinity).toSorted((a, b) => a.id - b.id);
    // The tree knows only whole seconds, so its first one can include earlier rows.
    return this.readRows(position, members).filter((row) => msOf(String(row[column])) > ms);
  }

  /** The ids of the rows that have changed after a position, even if only beyond the one that is read. In order. */
  listChangedIds(after: number): number[] {
    return this.idsChangedAfter
      .all(after)
      .map(([id]) => id)
      .sort((a, b) => a - b);
  }

  getById(position: number, id: number): ReadRow | undefined {
    const cells = this.byId.get(id, position, id, position);
    return cells && isOpenAt(cells, position) ? withRowDamageDetection(() => this.decode(cells)) : undefined;
  }

  private requireOrdered(column: string): TableLayout['ordered'][number] {
    const ordered = this.layout.ordered.find(({ name }) => name === column);
    if (!ordered) throw new Error(`${this.layout.name} is not declared as ordered by ${column}`);
    return ordered;
  }

  private cellsAt(position: number, id: number): Cells {
    return this.byId.get(id, position, id, position) as Cells;
  }

  private readRows(position: number, members: readonly Member[]): ReadRow[] {
    return withRowDamageDetection(() => members.map(({ id }) => this.decode(this.cellsAt(position, id))));
  }

  private decode(cells: Cells, key = cells[1]): ReadRow {
    const row = decodeRow(this.layout.forms, cells, 4);
    row['key'] = key;
    row['since'] = cells[2];
    return row as ReadRow;
  }

  private findListNumber({ text }: Filter): number | undefined {
    return text === '' ? 0 : this.valueNumber(text);
  }

  private historyTreeOf(at: string): HistorySource {
    return this.trees.get(at) as HistorySource;
  }
}

const isOpenAt = ([, , , closedAt]: Cells, position: number): boolean => closedAt === null || closedAt > position;

/** The members of one list at a position, between two ids. */
const rangeOf = (position: number, list: number, low = 0, high = LAST_ID) => ({
  position,
  low: { list, id: low },
  high: { list, id: high },
});

/** The range of ids that remains after the cursor. */
const remainingIdRange = ({ after, descending }: PageRequest): [low: number, high: number] =>
  descending ? [0, after === undefined ? LAST_ID : after - 1] : [after === undefined ? 0 : after + 1, LAST_ID];

export function openHistorySource(db: DatabaseSync, name: string): HistorySource {
  const root = db.prepare(
    `SELECT node FROM ${quoteIdentifier(`${name}~roots`)} WHERE "from" <= ? ORDER BY "from" DESC LIMIT 1`,
  );
  const node = db.prepare(`SELECT words FROM ${quoteIdentifier(name)} WHERE node = ?`);
  return {
    rootAt: (position) => (root.get(position) as { node: number }).node,
    node: (no) => (node.get(no) as { words: Uint8Array }).words,
  };
}
