// Implements opening, changing and closing the rows of a temporal table, and writes them to the file.
// Rows in use are cached. A version that has been replaced is written straight away. In a live view, a row's latest
// version is written at each flush. In a rebuild it is written only when it leaves the cache, so nearly every version
// is written just once.
import type { DatabaseSync, StatementSync } from 'node:sqlite';
import { prepareArrays, type ArrayStatement } from '#event-log';
import { decodeRow, encodeRow, hash53, type ColumnCodec, type SqlValue } from './columns.ts';
import { FileNodes } from './file-nodes.ts';
import { Generations } from './generations.ts';
import { HashIndex } from './hash-index.ts';
import { HistoryTree } from './history-tree.ts';
import { Inserter } from './inserter.ts';
import { quoteIdentifier, toTreeSecond, type TableLayout } from './layout.ts';
import type { ListValues, NumberOf } from './list-values.ts';
import { TextRowsWriter } from './text-rows.ts';

type StoredRow = [id: number, key: string, hash: number, from: number, to: number | null, ...SqlValue[]];

interface CachedRow {
  readonly id: number;
  readonly key: string;
  readonly hash: number;
  from: number;
  /** null while the row is open. */
  to: number | null;
  values: SqlValue[];
  /** The decoded `values`, cached for `current`. */
  row: Record<string, unknown> | undefined;
  /** Whether the row exists in the file. */
  stored: boolean;
  /** Whether the row has changes that are not in the file. */
  changed: boolean;
}

/** One of the table's lists: its tree, and the function that gives a row's list number. */
interface List {
  readonly columns: readonly number[];
  readonly number: NumberOf;
  readonly nodes: FileNodes;
  readonly tree: HistoryTree;
}

/** A placeholder list number for a row whose ordered column is null. Such a row is left out of that column's tree. */
const NONE = -1;

/** Whether the list uses any of the first `count` columns in `changed`. */
function usesChangedColumn({ columns }: List, changed: readonly number[], count: number): boolean {
  for (let n = 0; n < count; n++) if (columns.includes(changed[n] as number)) return true;
  return false;
}

/** The position of the event being projected. */
export interface Place {
  position: number;
}

export class TemporalRowsWriter {
  private readonly layout: TableLayout;
  private readonly values: ListValues;
  private readonly place: Place;
  private readonly held = new Generations<string, CachedRow>();
  /** In a live view, the rows that the next flush must write. */
  private changed: CachedRow[] = [];
  /** In a rebuild, an index of the evicted rows, because the file has no index yet. */
  private readonly index: HashIndex | undefined;
  /** The last row looked up, cached because projections often read a row and then change it. */
  private lastKey: string | undefined;
  private last: CachedRow | undefined;
  private lists: readonly List[];
  private readonly text: TextRowsWriter | undefined;
  /** Scratch arrays for the changed columns, reused to avoid allocating on every change. */
  private readonly differing: { readonly columns: number[]; readonly encoded: SqlValue[] } = {
    columns: [],
    encoded: [],
  };
  private lastId = 0;
  private readonly latest: Inserter;
  private readonly past: Inserter;
  private readonly update: StatementSync;
  private readonly byHash: ArrayStatement<StoredRow>;
  private readonly byId: ArrayStatement<StoredRow>;
  private readonly greatestId: StatementSync;
  private readonly db: DatabaseSync;

  constructor(db: DatabaseSync, layout: TableLayout, values: ListValues, place: Place, indexed: boolean) {
    this.db = db;
    this.layout = layout;
    this.values = values;
    this.place = place;
    this.index = indexed ? undefined : new HashIndex();
    const table = quoteIdentifier(layout.name);
    const past = quoteIdentifier(`${layout.name}~past`);
    const columns = layout.forms.map(({ name }) => quoteIdentifier(name));
    const latest = ['_id', '_key', '_hash', '_from', '_to', ...columns];
    this.latest = new Inserter(db, `${table} (${latest.join(', ')})`, latest.length);
    this.past = new Inserter(db, `${past} (${['_id', '_from', '_to', ...columns].join(', ')})`, columns.length + 3);
    this.update = db.prepare(
      `UPDATE ${table} SET ${['_from', '_to', ...columns].map((column) => `${column} = ?`).join(', ')} WHERE _id = ?`,
    );
    this.byHash = prepareArrays(db, `SELECT ${latest.join(', ')} FROM ${table} WHERE _hash = ? AND _key = ?`);
    this.byId = prepareArrays(db, `SELECT ${latest.join(', ')} FROM ${table} WHERE _id = ?`);
    this.greatestId = db.prepare(`SELECT max(_id) AS id FROM ${table}`);
    this.lists = [];
    this.text = layout.text && new TextRowsWriter(db, layout.text);
    this.reload();
  }

  /** The approximate size of the cache's young generation, in kilobytes. */
  get weight(): number {
    return this.lists.reduce((sum, { nodes }) => sum + nodes.weight, this.held.size >> 1);
  }

  open(key: string, row: object): void {
    const { position } = this.place;
    const values = encodeRow(this.layout.name, this.layout.forms, row);
    const held = this.findRow(key);
    if (held?.to === null) throw new Error(`${this.layout.name} ${key} is open already`);
    if (held) {
      this.savePastVersion(held, held.to);
      held.from = position;
      held.to = null;
      held.values = values;
      held.row = undefined;
      this.markChanged(held);
      this.addToAllIndexes(held);
      return;
    }
    const wellFormed = key.toWellFormed();
    const hash = hash53(wellFormed);
    const made: CachedRow = {
      id: ++this.lastId,
      key: wellFormed,
      hash,
      from: position,
      to: null,
      values,
      row: undefined,
      stored: false,
      changed: false,
    };
    this.held.set(wellFormed, made);
    this.rememberLastLookup(key, made);
    this.markChanged(made);
    this.addToAllIndexes(made);
  }

  /** A patch that changes nothing creates no new version. */
  change(key: string, patch: object): void {
    const { layout } = this;
    const { position } = this.place;
    const held = this.requireOpenRow(key);
    const { values } = held;
    const { columns, encoded } = this.differing;
    let count = 0;
    for (const name in patch) {
      const i = layout.columnIndex.get(name);
      if (i === undefined) throw new TypeError(`${layout.name} has no column ${name}`);
      const value = (layout.forms[i] as ColumnCodec).encode((patch as Record<string, unknown>)[name]);
      if (value === values[i]) continue;
      columns[count] = i;
      encoded[count++] = value;
    }
    if (count === 0) return;
    this.savePastVersion(held, position);
    held.from = position;
    const moving: List[] = [];
    const left: number[] = [];
    for (const list of this.lists) {
      if (!usesChangedColumn(list, columns, count)) continue;
      moving.push(list);
      left.push(list.number(values));
    }
    for (let n = 0; n < count; n++) {
      const i = columns[n] as number;
      const value = (values[i] = encoded[n] as SqlValue);
      if (!held.row) continue;
      const form = layout.forms[i] as ColumnCodec;
      held.row[form.name] = value === null ? null : form.decode(value);
    }
    this.markChanged(held);
    if (this.text?.indexesAnyOf(columns, count)) {
      this.text.endVersion(held.id, position);
      this.text.beginVersion(held.id, values, position);
    }
    for (let n = 0; n < moving.length; n++) {
      const { number, tree } = moving[n] as List;
      const entered = number(values);
      if (left[n] === entered) continue;
      if (left[n] !== NONE) tree.removeFromList(left[n] as number, held.id, position);
      if (entered !== NONE) tree.addToList(entered, held.id, position);
    }
  }

  put(key: string, row: object): void {
    if (this.findRow(key)?.to === null) this.change(key, row);
    else this.open(key, row);
  }

  close(key: string): void {
    const { position } = this.place;
    const held = this.requireOpenRow(key);
    held.to = position;
    this.markChanged(held);
    this.text?.endVersion(held.id, position);
    for (const list of this.lists) {
      const number = list.number(held.values);
      if (number !== NONE) list.tree.removeFromList(number, held.id, position);
    }
  }

  current(key: string): Record<string, unknown> | undefined {
    const held = this.findRow(key);
    return held?.to === null ? this.copyOf(held) : undefined;
  }

  require(key: string): Record<string, unknown> {
    return this.copyOf(this.requireOpenRow(key));
  }

  cell(key: string, column: string): unknown {
    const held = this.findRow(key);
    const i = this.layout.columnIndex.get(column);
    if (i === undefined) throw new TypeError(`${this.layout.name} has no column ${column}`);
    return held?.to === null ? (this.layout.forms[i] as ColumnCodec).decode(held.values[i] as SqlValue) : undefined;
  }

  /** Writes all pending changes to the file. */
  flush(): void {
    if (this.index) {
      for (const held of this.held.values()) this.write(held);
    } else {
      for (const held of this.changed) this.write(held);
      this.changed = [];
    }
    this.latest.flush();
    this.past.flush();
    for (const { nodes } of this.lists) nodes.flush();
  }

  /** Writes and evicts the rows that have not been used recently. */
  retire(): void {
    this.rememberLastLookup(undefined, undefined);
    const retired = [...this.held.retire()];
    if (this.index) retired.sort((a, b) => a.id - b.id);
    for (const held of retired) {
      if (!held.stored) this.index?.add(held.hash, held.id);
      this.write(held);
    }
    this.latest.flush();
    for (const { nodes } of this.lists) nodes.retire();
  }

  /** Discards unwritten changes, and reloads the state from the file. */
  reload(): void {
    this.held.clear();
    this.rememberLastLookup(undefined, undefined);
    this.changed = [];
    this.latest.discardBufferedRows();
    this.past.discardBufferedRows();
    this.text?.reload();
    this.lastId = (this.greatestId.get() as { id: number | null }).id ?? 0;
    const { lists, ordered } = this.layout;
    this.lists = [
      ...lists.map((list) => this.openList(list.at, list.columns, this.values.createNumberLookup(list))),
      ...ordered.map(({ at, column }) =>
        this.openList(at, [column], (values) =>
          values[column] === null ? NONE : toTreeSecond(values[column] as number),
        ),
      ),
    ];
  }

  private openList(at: string, columns: readonly number[], number: NumberOf): List {
    const nodes = new FileNodes(this.db, at);
    return { columns, number, nodes, tree: new HistoryTree(nodes) };
  }

  private findRow(key: string): CachedRow | undefined {
    if (key === this.lastKey) return this.last;
    if (typeof key !== 'string') throw new TypeError(`${this.layout.name}: a key is text, not ${typeof key}`);
    const wellFormed = key.toWellFormed();
    const held = this.held.get(wellFormed) ?? this.loadRowIntoCache(wellFormed);
    this.rememberLastLookup(key, held);
    return held;
  }

  private rememberLastLookup(key: string | undefined, held: CachedRow | undefined): void {
    this.lastKey = key;
    this.last = held;
  }

  private loadRowIntoCache(key: string): CachedRow | undefined {
    if (this.index?.isEmpty) return undefined;
    const row = this.readStoredRow(key, hash53(key));
    if (!row) return undefined;
    const [id, , hash, from, to, ...values] = row;
    const found = { id, key, hash, from, to, values, row: undefined, stored: true, changed: false };
    this.held.set(key, found);
    return found;
  }

  private readStoredRow(key: string, hash: number): StoredRow | undefined {
    if (!this.index) return this.byHash.get(hash, key);
    let row: StoredRow | undefined;
    this.index.find(hash, (id) => {
      const candidate = this.byId.get(id);
      if (candidate?.[1] !== key) return false;
      row = candidate;
      return true;
    });
    return row;
  }

  private copyOf(held: CachedRow): Record<string, unknown> {
    held.row ??= decodeRow(this.layout.forms, held.values, 0);
    return { ...held.row };
  }

  private requireOpenRow(key: string): CachedRow {
    const held = this.findRow(key);
    if (held?.to !== null) throw new Error(`${this.layout.name} ${key} is not open`);
    return held;
  }

  /** Saves the row's outgoing version to the past table, unless it began at this same position. */
  private savePastVersion(held: CachedRow, to: number): void {
    if (held.from < to) this.past.add([held.id, held.from, to], held.values);
  }

  private markChanged(held: CachedRow): void {
    if (held.changed) return;
    held.changed = true;
    if (!this.index) this.changed.push(held);
  }

  private write(held: CachedRow): void {
    if (!held.changed) return;
    held.changed = false;
    if (held.stored) this.update.run(held.from, held.to, ...held.values, held.id);
    else this.latest.add([held.id, held.key, held.hash, held.from, held.to], held.values);
    held.stored = true;
  }

  private addToAllIndexes(held: CachedRow): void {
    this.text?.beginVersion(held.id, held.values, this.place.position);
    for (const list of this.lists) {
      const number = list.number(held.values);
      if (number !== NONE) list.tree.addToList(number, held.id, this.place.position);
    }
  }
}
