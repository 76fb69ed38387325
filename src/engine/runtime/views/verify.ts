// Verifies view files by comparing them, row by row, with a fresh build from the log.
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { DatabaseSync } from 'node:sqlite';
import { openLogReader, prepareArrays, type ArrayStatement, type LogReader } from '#event-log';
import type { View } from '../view.ts';
import type { BuildProgress } from './build.ts';
import { startBuild } from './build-thread.ts';
import type { SqlValue } from './columns.ts';
import { LAST_ID, readMembersInRange } from './history-query.ts';
import { FOREVER } from './history-tree.ts';
import { FACTS_PER_EVENT, layoutOf, quoteIdentifier, type TableLayout } from './layout.ts';
import type { OfflineParts } from './offline.ts';
import { findViewByName, viewsOf } from './registry.ts';
import { RowsDamaged } from './rows-damaged.ts';
import { openHistorySource } from './temporal-reader.ts';
import { ViewDirectory } from './view-directory.ts';
import { isDamage, openViewFile, ViewFileUnusable } from './view-file.ts';

export interface VerifiedView {
  readonly view: string;
  readonly version: number;
  /** The position up to which the file was compared with the fresh build. This is the file's checkpoint. */
  readonly position: number;
  /** Rows compared: every version of every key, and every fact. */
  readonly rows: number;
  /** The first difference, or why the view could not be compared. Omitted if the file matches the fresh build. */
  readonly problem?: string;
}

interface Opened {
  readonly view: View;
  readonly path: string;
  /** Kept open, because a running service may replace the file meanwhile. */
  readonly db: DatabaseSync;
  readonly position: number;
}

const PAGE = 1_000;

/**
 * Compares view files, by default all, with a fresh build in a temporary directory. It only reads them, so it is safe
 * while a service runs.
 * @throws Error for an unknown view
 */
export async function verifyViews(
  parts: OfflineParts,
  names?: readonly string[],
  onProgress?: (progress: BuildProgress) => void,
): Promise<readonly VerifiedView[]> {
  const all = viewsOf(parts.registry);
  const chosen = names ? names.map((name) => findViewByName(all, name)) : all;
  const log = openLogReader(parts.logFile);
  // If this process dies, the service removes the directory at its next start.
  const scratch = join(parts.directory, 'views', `verify.building-${process.pid}`);
  const opened: Opened[] = [];
  try {
    const found = chosen.map((view) => {
      const one = openForVerification(parts.directory, view, log);
      if ('db' in one) opened.push(one);
      return one;
    });
    const built = new Map<string, string>();
    const failed = new Map<string, string>();
    if (opened.length > 0) {
      mkdirSync(scratch, { recursive: true, mode: 0o700 });
      const requests = opened.map(({ view: { name } }) => ({ view: name, path: join(scratch, `${name}.sqlite`) }));
      const upTo = Math.max(...opened.map(({ position }) => position));
      for (const outcome of await startBuild({ ...parts, log, coresLeft: 1, requests, upTo }, onProgress).outcomes) {
        if ('path' in outcome) built.set(outcome.view, outcome.path);
        else failed.set(outcome.view, outcome.reason);
      }
    }
    return found.map((one): VerifiedView => {
      if (!('db' in one)) return one;
      const path = built.get(one.view.name);
      const { name, version } = one.view;
      const nothing = { view: name, version, position: one.position, rows: 0 };
      if (path === undefined) return { ...nothing, problem: `it cannot be built: ${failed.get(name)}` };
      try {
        return compareWithBuild(one, path, log);
      } catch (error) {
        if (isDamage(error) || error instanceof RowsDamaged)
          return { ...nothing, problem: `${one.path} is damaged: ${error.message}` };
        throw error;
      }
    });
  } finally {
    for (const { db } of opened) db.close();
    log.close();
    rmSync(scratch, { recursive: true, force: true });
  }
}

function openForVerification(directory: string, view: View, log: LogReader): Opened | VerifiedView {
  const nothing = { view: view.name, version: view.version, position: 0, rows: 0 };
  const file = ViewDirectory.filesIn(directory, view.name).find(({ version }) => version === view.version);
  if (!file) return { ...nothing, problem: 'there is no file of this version yet' };
  try {
    const { db, checkpoint } = openViewFile(file.path, view, log, 'read');
    return { view, path: file.path, db, position: checkpoint.position };
  } catch (error) {
    if (!(error instanceof ViewFileUnusable)) throw error;
    return { ...nothing, problem: error.message };
  }
}

function compareWithBuild({ view, path, db: kept, position }: Opened, built: string, log: LogReader): VerifiedView {
  const fresh = openViewFile(built, view, log, 'read').db;
  let rows = 0;
  let lastValue = 0;
  const toResult = (problem?: string): VerifiedView => ({
    view: view.name,
    version: view.version,
    position,
    rows,
    ...(problem === undefined ? {} : { problem }),
  });
  try {
    const soundness = kept.prepare('PRAGMA integrity_check(1)').get()?.['integrity_check'];
    if (soundness !== 'ok') return toResult(`${path} is damaged: ${soundness}`);
    for (const table of layoutOf(view)) {
      const different = findFirstDifference(
        readAllRows(kept, table, position),
        readAllRows(fresh, table, position),
        () => (rows += 1),
      );
      if (different) return toResult(`${table.name}: ${different}`);
      for (const { at } of table.kind === 'facts' ? [] : [...table.lists, ...table.ordered]) {
        const isOfValues = table.lists.some((list) => list.at === at);
        const listed = findFirstDifference(
          readTreeMembers(kept, at, position),
          readTreeMembers(fresh, at, position),
          ([list]) => {
            if (isOfValues) lastValue = Math.max(lastValue, list);
          },
        );
        if (listed) return toResult(`${at}: list and id ${listed}`);
      }
    }
    for (const { text } of layoutOf(view)) {
      if (!text) continue;
      const dated = findFirstDifference(
        readTextVersions(kept, text.at, position),
        readTextVersions(fresh, text.at, position),
      );
      if (dated) return toResult(`${text.at}: document, id, from and to ${dated}`);
      const words = findFirstDifference(
        readIndexedWords(kept, text.at, position),
        readIndexedWords(fresh, text.at, position),
      );
      if (words) return toResult(`${text.at}: word and document ${words}`);
    }
    const different = findFirstDifference(readListValues(kept, lastValue), readListValues(fresh, lastValue));
    return toResult(different && `values of lists: ${different}`);
  } finally {
    fresh.close();
  }
}

/** Describes the first difference between two sequences of rows. */
function findFirstDifference<C extends Cells>(
  a: Iterator<C, void>,
  b: Iterator<C, void>,
  onSame: (cells: C) => void = () => {},
): string | undefined {
  for (;;) {
    const one = a.next();
    const other = b.next();
    if (one.done && other.done) return undefined;
    if (one.done || other.done || !isSameRow(one.value, other.value))
      return `${formatRow(one.value)} in the file, ${formatRow(other.value)} by the log`;
    onSame(one.value);
  }
}

type Cells = readonly SqlValue[];
type Numbered = readonly [number, ...SqlValue[]];
type Version<Key = SqlValue> = readonly [id: number, key: Key, from: number, to: number | null, ...SqlValue[]];

const isSameRow = (a: Cells, b: Cells): boolean => a.length === b.length && a.every((cell, i) => cell === b[i]);

const formatRow = (row: Cells | void): string => {
  const text = row === undefined ? 'no row' : JSON.stringify(row);
  return text.length > 300 ? `${text.slice(0, 300)}…` : text;
};

const readAllRows = (db: DatabaseSync, table: TableLayout, position: number): Generator<Cells, void> =>
  table.kind === 'facts' ? readFacts(db, table, position) : readRowVersions(db, table, position);

/** Runs a statement page by page. Its parameters are the number to start after, and `bound`. */
function* readInPages<C extends Numbered>(page: ArrayStatement<C>, start: number, bound: number): Generator<C, void> {
  for (let after: number | undefined = start; after !== undefined;) {
    const found: C[] = page.all(after, bound);
    yield* found;
    after = found[PAGE - 1]?.[0];
  }
}

function* readFacts(db: DatabaseSync, { name, forms, lists }: TableLayout, position: number): Generator<Cells, void> {
  const cells = ['_id', ...forms.map((form) => form.name), ...lists.slice(1).map(({ at }) => at)]
    .map(quoteIdentifier)
    .join(', ');
  const page = prepareArrays<Numbered>(
    db,
    `SELECT ${cells} FROM ${quoteIdentifier(name)} WHERE _id > ? AND _id < ? ORDER BY _id LIMIT ${PAGE}`,
  );
  yield* readInPages(page, -1, (position + 1) * FACTS_PER_EVENT);
}

/** Every list and id in a tree at the position. */
function* readTreeMembers(db: DatabaseSync, tree: string, position: number): Generator<Numbered, void> {
  const source = openHistorySource(db, tree);
  const high = { list: FOREVER, id: LAST_ID };
  for (let low = { list: 0, id: 0 }; ;) {
    const members = readMembersInRange(source, { position, low, high }, PAGE);
    for (const { list, id } of members) yield [list, id];
    const last = members.at(-1);
    if (members.length < PAGE || !last) return;
    low = { list: last.list, id: last.id + 1 };
  }
}

/** Each full-text document, with its row and the positions between which it was current. */
function* readTextVersions(db: DatabaseSync, at: string, position: number): Generator<Cells, void> {
  const page = prepareArrays<Version>(
    db,
    `SELECT doc, _id, _from, _to FROM ${quoteIdentifier(`${at}~versions`)} WHERE doc > ? AND _from <= ? ORDER BY doc LIMIT ${PAGE}`,
  );
  for (const [doc, id, from, to] of readInPages(page, 0, position))
    yield [doc, id, from, to !== null && to > position ? null : to];
}

/** Every word in the index with each document that contains it, in order. */
function* readIndexedWords(db: DatabaseSync, at: string, position: number): Generator<Cells, void> {
  const name = quoteIdentifier(`${at}~words`);
  db.exec(`CREATE VIRTUAL TABLE IF NOT EXISTS temp.${name} USING fts5vocab (main, ${quoteIdentifier(at)}, instance)`);
  // fts5vocab returns words and their documents in order, and can start at a given word.
  const page = prepareArrays<[string, number, number]>(
    db,
    `SELECT term, doc, _from FROM temp.${name} JOIN ${quoteIdentifier(`${at}~versions`)} USING (doc) WHERE term >= ? AND (term > ? OR doc > ?) LIMIT ${PAGE}`,
  );
  for (let [word, doc] = ['', 0]; ;) {
    const found = page.all(word, word, doc);
    for (const [term, document, from] of found) if (from <= position) yield [term, document];
    const last = found.at(-1);
    if (!last || found.length < PAGE) return;
    [word, doc] = last;
  }
}

/** Reads the `~values` table, which numbers the filter values, up to number `last`. */
function* readListValues(db: DatabaseSync, last: number): Generator<Cells, void> {
  const page = prepareArrays<Numbered>(
    db,
    `SELECT n, value FROM "~values" WHERE n > ? AND n <= ? ORDER BY n LIMIT ${PAGE}`,
  );
  yield* readInPages(page, 0, last);
}

/** Every row version up to the position, as `[id, key, from, to, …]`, in id order. */
function* readRowVersions(db: DatabaseSync, { name, forms }: TableLayout, position: number): Generator<Cells, void> {
  const columns = forms.map((form) => `, ${quoteIdentifier(form.name)}`).join('');
  const latest = prepareArrays<Version<string>>(
    db,
    `SELECT _id, _key, _from, _to${columns} FROM ${quoteIdentifier(name)} WHERE _id > ? ORDER BY _id LIMIT ${PAGE}`,
  );
  const past = prepareArrays<Version>(
    db,
    `SELECT _id, NULL, _from, _to${columns} FROM ${quoteIdentifier(`${name}~past`)} WHERE _id BETWEEN ? AND ? ORDER BY _id, _from`,
  );
  for (let after = -1; ;) {
    // Read both tables in one transaction, so that a version being moved to the past table is seen exactly once.
    db.exec('BEGIN');
    const page = latest.all(after);
    const first = page[0]?.[0];
    const last = page.at(-1)?.[0];
    const earlier = first === undefined || last === undefined ? [] : past.all(first, last);
    db.exec('COMMIT');
    let at = 0;
    for (const row of page) {
      for (; at < earlier.length && earlier[at]?.[0] === row[0]; at++)
        yield* clipToPosition(earlier[at] as Version, row[1], position);
      yield* clipToPosition(row, row[1], position);
    }
    if (last === undefined || page.length < PAGE) return;
    after = last;
  }
}

function* clipToPosition([id, , from, to, ...cells]: Version, key: string, position: number): Generator<Cells, void> {
  if (from <= position) yield [id, key, from, to !== null && to > position ? null : to, ...cells];
}
