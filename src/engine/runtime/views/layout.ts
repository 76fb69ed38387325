// How a view's tables are laid out in its SQLite file.
// A temporal table T is stored as:
// - `T`: the latest version of every key. `_id` numbers the keys in order of first appearance.
// - `T~past`: the earlier versions.
// - `T~by~columns`: a history tree for each list, and one for the whole table. Each ordered column has a tree too.
// - `T~text`: an FTS5 index of the text columns. `T~text~versions` says when each of its documents was current.
// A fact table has only `T`. Its id combines the event's position with the fact's number within that event.
// `~values` numbers the values that lists are filtered by, so that trees and indexes hold small integers.
import type { FactTable, TemporalTable, View } from '../view.ts';
import { SQL_TYPE, baseTypeOf, createColumnCodecs, type ColumnCodec, type SqlValue } from './columns.ts';

export interface ListLayout {
  /** The indices of the list's columns in the table. Empty for the list of all rows. */
  readonly columns: readonly number[];
  readonly names: readonly string[];
  /** The name of the list's tree in a temporal table, or of its column in a fact table. */
  readonly at: string;
}

export interface TableLayout {
  readonly name: string;
  readonly kind: 'temporal' | 'facts';
  readonly forms: readonly ColumnCodec[];
  readonly columnIndex: ReadonlyMap<string, number>;
  /** The first list is always the list of all rows. */
  readonly lists: readonly ListLayout[];
  readonly ordered: readonly OrderedLayout[];
  readonly text: TextLayout | undefined;
  readonly tracksChanges: boolean;
}

export interface TextLayout {
  /** The indices of the searchable columns in the table. */
  readonly columns: readonly number[];
  /** The index of the table's `code` column. */
  readonly code: number | undefined;
  /** The name of the FTS5 table. `<at>~versions` maps its documents to rows and positions. */
  readonly at: string;
}

interface OrderedLayout {
  /** The column's index in the table. */
  readonly column: number;
  readonly name: string;
  /**
   * The name of the column's history tree. The tree groups rows by the column's time, with one list for each second.
   */
  readonly at: string;
}

/** The most facts that one event may add to one table. */
export const FACTS_PER_EVENT = 65_536;

const NAME = /^[A-Za-z][A-Za-z0-9_]*$/;
const VIEW_NAME = /^[a-z][a-z0-9]*(-[a-z0-9]+)*$/;

export const quoteIdentifier = (name: string): string => `"${name}"`;

/** @throws Error if the view's definition is invalid */
export function layoutOf(view: View): readonly TableLayout[] {
  if (!VIEW_NAME.test(view.name)) throw new Error(`view name ${view.name} is not of the form words-with-hyphens`);
  if (!Number.isSafeInteger(view.version) || view.version < 1)
    throw new Error(`view ${view.name}: versions are 1, 2, 3, …`);
  return Object.entries(view.tables).map(([name, table]) => buildTableLayout(`view ${view.name}`, name, table));
}

function buildTableLayout(where: string, name: string, table: TemporalTable | FactTable): TableLayout {
  const names = Object.keys(table.columns);
  for (const one of [name, ...names]) {
    if (!NAME.test(one) || one === 'key' || one === 'since')
      throw new Error(`${where}: ${name} cannot have the name ${one}`);
  }
  const columnIndex = new Map(names.map((column, i) => [column, i]));
  const requireColumnIndex = (column: string): number => {
    const index = columnIndex.get(column);
    if (index === undefined) throw new Error(`${where}: ${name} has no column ${column}`);
    return index;
  };
  const lists = [[], ...table.lists].map((columns) => {
    const sorted = columns.map(requireColumnIndex).sort((a, b) => a - b);
    const own = sorted.map((i) => names[i] as string);
    return {
      columns: sorted,
      names: own,
      at: table.kind === 'temporal' ? `${name}~by~${own.join('~')}` : `_by_${own.join('~')}`,
    };
  });
  if (new Set(lists.map(({ at }) => at)).size < lists.length)
    throw new Error(`${where}: ${name} declares a list twice`);
  const ordered = table.kind === 'temporal' ? table.ordered : [];
  for (const column of ordered) {
    if (baseTypeOf(table.columns[column] ?? '') !== 'instant')
      throw new Error(`${where}: ${name}.${column} is no instant and cannot be ordered`);
  }
  const text = table.kind === 'temporal' ? (table.text ?? []) : [];
  for (const column of text) {
    if (!['text', 'json'].includes(baseTypeOf(table.columns[column] ?? '')))
      throw new Error(`${where}: ${name}.${column} is no text and cannot be searched`);
  }
  const code = table.kind === 'temporal' ? table.code : undefined;
  if (code !== undefined && !text.includes(code)) throw new Error(`${where}: ${name}.${code} is not declared as text`);
  return {
    name,
    kind: table.kind,
    forms: createColumnCodecs(name, table.columns),
    columnIndex,
    lists,
    tracksChanges: table.kind === 'temporal' && table.tracksChanges === true,
    ordered: ordered.map((column) => ({
      column: requireColumnIndex(column),
      name: column,
      at: `${name}~in-order-of~${column}`,
    })),
    text:
      text.length === 0
        ? undefined
        : {
            columns: text.map(requireColumnIndex),
            code: code === undefined ? undefined : requireColumnIndex(code),
            at: `${name}~text`,
          },
  };
}

export interface DefinitionTexts {
  /** Statements that must run before the first row is written. */
  readonly tables: readonly string[];
  /** Statements that a rebuild runs last. */
  readonly indexes: readonly string[];
}

/** The SQL that creates an empty file for the view. */
export function buildSchemaSql(view: View, layout: readonly TableLayout[]): DefinitionTexts {
  const tables = [
    `CREATE TABLE "~checkpoint" (one INTEGER PRIMARY KEY CHECK (one = 1), position INTEGER NOT NULL, chain TEXT NOT NULL) STRICT`,
    `CREATE TABLE "~values" (n INTEGER PRIMARY KEY, hash INTEGER NOT NULL, value TEXT NOT NULL) STRICT`,
  ];
  const indexes = [`CREATE INDEX "~values~hash" ON "~values" (hash)`];
  for (const { name, kind, lists, ordered, text, tracksChanges } of layout) {
    const columns = Object.entries(view.tables[name]?.columns ?? {}).map(
      ([column, type]) =>
        `${quoteIdentifier(column)} ${SQL_TYPE[baseTypeOf(type)]}${type.endsWith('?') ? '' : ' NOT NULL'}`,
    );
    if (kind === 'facts') {
      const listed = lists.slice(1).map(({ at }) => `${quoteIdentifier(at)} INTEGER NOT NULL`);
      tables.push(
        `CREATE TABLE ${quoteIdentifier(name)} (${['_id INTEGER PRIMARY KEY', ...columns, ...listed].join(', ')}) STRICT`,
      );
      for (const { at } of lists.slice(1))
        indexes.push(`CREATE INDEX ${quoteIdentifier(name + at)} ON ${quoteIdentifier(name)} (${quoteIdentifier(at)})`);
      continue;
    }
    const life = ['_from INTEGER NOT NULL', '_to INTEGER'];
    tables.push(
      `CREATE TABLE ${quoteIdentifier(name)} (${['_id INTEGER PRIMARY KEY', '_key TEXT NOT NULL', '_hash INTEGER NOT NULL', ...life, ...columns].join(', ')}) STRICT`,
      `CREATE TABLE ${quoteIdentifier(`${name}~past`)} (${['_id INTEGER NOT NULL', ...life, ...columns].join(', ')}) STRICT`,
    );
    indexes.push(
      `CREATE INDEX ${quoteIdentifier(`${name}~hash`)} ON ${quoteIdentifier(name)} (_hash)`,
      `CREATE INDEX ${quoteIdentifier(`${name}~past~id`)} ON ${quoteIdentifier(`${name}~past`)} (_id, _from)`,
    );
    if (tracksChanges)
      indexes.push(`CREATE INDEX ${quoteIdentifier(`${name}~from`)} ON ${quoteIdentifier(name)} (_from)`);
    if (text) {
      const versions = quoteIdentifier(`${text.at}~versions`);
      tables.push(
        // A minimal index: it stores no copy of the text, and no word positions or counts.
        `CREATE VIRTUAL TABLE ${quoteIdentifier(text.at)} USING fts5 (words, content = '', detail = none, columnsize = 0, tokenize = 'ascii')`,
        `CREATE TABLE ${versions} (doc INTEGER PRIMARY KEY, _id INTEGER NOT NULL, _from INTEGER NOT NULL, _to INTEGER) STRICT`,
        // This index is needed even during a rebuild, because changing a row's text looks up its previous document.
        `CREATE INDEX ${quoteIdentifier(`${text.at}~versions~id`)} ON ${versions} (_id) WHERE _to IS NULL`,
      );
    }
    for (const { at } of [...lists, ...ordered]) {
      tables.push(
        `CREATE TABLE ${quoteIdentifier(at)} (node INTEGER PRIMARY KEY, words BLOB NOT NULL) STRICT`,
        `CREATE TABLE ${quoteIdentifier(`${at}~roots`)} ("from" INTEGER PRIMARY KEY, node INTEGER NOT NULL) STRICT`,
      );
    }
  }
  return { tables, indexes };
}

/** Encodes a row's values for a list as one string. Length prefixes keep different combinations distinct. */
export function encodeListValues(list: ListLayout, values: readonly SqlValue[]): string {
  let text = '';
  for (const i of list.columns) {
    const value = values[i] as SqlValue;
    if (typeof value === 'string') text += `s${value.length}:${value}`;
    else text += value === null ? 'n' : `i${value};`;
  }
  return text;
}

/**
 * Converts ms to the whole seconds that an ordered column's tree uses as keys. Times outside the 32-bit range are
 * clamped, so readers must sort those rows by their exact values.
 */
export const toTreeSecond = (ms: number): number => Math.min(Math.max(Math.floor(ms / 1000), 0), LAST_SECOND);

const LAST_SECOND = 0xffff_fffe;

/** The table definitions as stored in the file. If they differ from the view's, the file is rebuilt. */
export const serialiseTables = (view: View): string => JSON.stringify(view.tables);
