// Assigns a number to each combination of column values that rows are filtered by, in order of first appearance.
// Indexes then store the number instead of the values.
import type { DatabaseSync, StatementSync } from 'node:sqlite';
import { hash53, type SqlValue } from './columns.ts';
import { HashIndex } from './hash-index.ts';
import { Inserter } from './inserter.ts';
import { encodeListValues, type ListLayout } from './layout.ts';

/** Takes a row's values, and returns the number assigned to their combination in one list's columns. */
export type NumberOf = (values: readonly SqlValue[]) => number;

export class ListValues {
  private readonly lists = new Map<ListLayout, ListNumbers>();
  private readonly index: HashIndex | undefined;
  /**
   * Newly assigned numbers that may not be in the file yet, keyed by their encoded values. All lists share this map,
   * because the same values get the same number in every list.
   */
  private readonly unwritten = new Map<string, number>();
  private readonly inserter: Inserter;
  private readonly byHash: StatementSync;
  private readonly byNumber: StatementSync;
  private readonly lastNumber: StatementSync;
  private last = 0;

  /** If `indexed` is false, the file is empty and has no indexes yet, so an in-memory index is used. */
  constructor(db: DatabaseSync, indexed: boolean) {
    this.index = indexed ? undefined : new HashIndex();
    this.inserter = new Inserter(db, '"~values" (n, hash, value)', 3);
    this.byHash = db.prepare('SELECT n FROM "~values" WHERE hash = ? AND value = ?');
    this.byNumber = db.prepare('SELECT value FROM "~values" WHERE n = ?');
    this.lastNumber = db.prepare('SELECT max(n) AS n FROM "~values"');
    this.reload();
  }

  get weight(): number {
    let size = 0;
    for (const list of this.lists.values()) size += list.size;
    return size >> 2;
  }

  /** Returns a list's numbering function. Numbers start at 1, and 0 means the list of all rows. */
  createNumberLookup(list: ListLayout): NumberOf {
    if (list.columns.length === 0) return () => 0;
    let numbers = this.lists.get(list);
    if (!numbers) this.lists.set(list, (numbers = new ListNumbers(list, (text) => this.getOrAssignNumber(text))));
    const known = numbers;
    return (values) => known.numberOf(values);
  }

  flush(): void {
    this.inserter.flush();
    this.unwritten.clear();
  }

  retire(): void {
    this.flush();
    for (const list of this.lists.values()) list.retire();
  }

  reload(): void {
    for (const list of this.lists.values()) list.clear();
    this.inserter.discardBufferedRows();
    this.unwritten.clear();
    this.last = (this.lastNumber.get() as { n: number | null }).n ?? 0;
  }

  private getOrAssignNumber(text: string): number {
    const hash = hash53(text);
    let n = this.unwritten.get(text) ?? this.findStoredNumber(text, hash);
    if (n === undefined) {
      n = ++this.last;
      this.inserter.add([n, hash, text], []);
      this.index?.add(hash, n);
      this.unwritten.set(text, n);
    }
    return n;
  }

  private findStoredNumber(text: string, hash: number): number | undefined {
    if (!this.index) return (this.byHash.get(hash, text) as { n: number } | undefined)?.n;
    return this.index.find(hash, (n) => {
      this.flush();
      return (this.byNumber.get(n) as { value: string }).value === text;
    });
  }
}

type Branch = Map<SqlValue, Branch | number>;

/** Caches one list's recently used numbers by column values, which avoids encoding those values as text. */
class ListNumbers {
  size = 0;
  private readonly list: ListLayout;
  private readonly number: (text: string) => number;
  private young: Branch = new Map();
  private old: Branch = new Map();

  constructor(list: ListLayout, number: (text: string) => number) {
    this.list = list;
    this.number = number;
  }

  numberOf(values: readonly SqlValue[]): number {
    const { columns } = this.list;
    let at: Branch | number | undefined = this.young;
    for (let i = 0; i < columns.length && at !== undefined; i++)
      at = (at as Branch).get(values[columns[i] as number] as SqlValue);
    return at === undefined ? this.loadIntoYoungGeneration(values) : (at as number);
  }

  retire(): void {
    this.old = this.young;
    this.young = new Map();
    this.size = 0;
  }

  clear(): void {
    this.retire();
    this.old.clear();
  }

  private loadIntoYoungGeneration(values: readonly SqlValue[]): number {
    const { columns } = this.list;
    let old: Branch | number | undefined = this.old;
    for (let i = 0; i < columns.length && old !== undefined; i++)
      old = (old as Branch).get(values[columns[i] as number] as SqlValue);
    const n = (old as number | undefined) ?? this.number(encodeListValues(this.list, values));
    let at = this.young;
    for (const column of columns.slice(0, -1)) {
      const value = values[column] as SqlValue;
      let next = at.get(value) as Branch | undefined;
      if (!next) at.set(value, (next = new Map()));
      at = next;
    }
    at.set(values[columns.at(-1) as number] as SqlValue, n);
    this.size++;
    return n;
  }
}
