// A view's SQLite file. It stores the view's rows, its definition, and a checkpoint that ties it to the log.
import { DatabaseSync } from 'node:sqlite';
import type { Checkpoint, LogReader } from '#event-log';
import type { View } from '../view.ts';
import { buildSchemaSql, serialiseTables, type TableLayout } from './layout.ts';
import { withRowDamageDetection, RowsDamaged } from './rows-damaged.ts';
import { isSqliteError, ViewWriter } from './view-writer.ts';

/** 'BIOV' in ASCII. It is stored in the SQLite header to identify view files. */
const APPLICATION = 0x42494f56;
/** The file format version, shared by all views. Increase it when the storage format changes. */
const FORMAT = 1;

/** The file cannot be used for this view, so the view must be rebuilt. */
export class ViewFileUnusable extends Error {
  constructor(file: string, why: string) {
    super(`${file} ${why}`);
    this.name = 'ViewFileUnusable';
  }
}

// Page caches are small, because every view has two connections and the operating system caches the files anyway.
const LIVE = [
  'journal_mode = WAL',
  'synchronous = NORMAL',
  'cache_size = -2048',
  'busy_timeout = 10000',
  'journal_size_limit = 16777216',
  // Otherwise the journal of each large statement spills into a temporary file.
  'temp_store = MEMORY',
];
// A build needs no durability, because an unfinished file is discarded after a crash.
const BUILDING = ['journal_mode = OFF', 'synchronous = OFF', 'cache_size = -4096', 'locking_mode = EXCLUSIVE'];
const READING = ['cache_size = -1024', 'busy_timeout = 10000'];

const CHECKPOINT = 'INSERT OR REPLACE INTO "~checkpoint" VALUES (1, ?, ?)';

function applyPragmas(db: DatabaseSync, pragmas: readonly string[]): DatabaseSync {
  for (const pragma of pragmas) db.exec(`PRAGMA ${pragma}`);
  return db;
}

/** Creates an empty view file and leaves its transaction open. The caller adds rows and indexes, and commits. */
function createViewFile(
  path: string,
  view: View,
  layout: readonly TableLayout[],
  pragmas: readonly string[],
): DatabaseSync {
  const db = applyPragmas(new DatabaseSync(path), pragmas);
  try {
    db.exec(`PRAGMA application_id = ${APPLICATION}; PRAGMA user_version = ${FORMAT}`);
    db.exec('BEGIN');
    db.exec('CREATE TABLE "~view" (name TEXT NOT NULL, version INTEGER NOT NULL, tables TEXT NOT NULL) STRICT');
    db.prepare('INSERT INTO "~view" VALUES (?, ?, ?)').run(view.name, view.version, serialiseTables(view));
    for (const sql of buildSchemaSql(view, layout).tables) db.exec(sql);
  } catch (error) {
    db.close();
    throw error;
  }
  return db;
}

/** A view file that is built in one pass. */
export class ViewFileBuild {
  readonly writer: ViewWriter;
  private readonly view: View;
  private readonly layout: readonly TableLayout[];
  private readonly db: DatabaseSync;

  constructor(path: string, view: View, layout: readonly TableLayout[]) {
    this.view = view;
    this.layout = layout;
    this.db = createViewFile(path, view, layout, BUILDING);
    this.writer = new ViewWriter(view, layout, this.db, false);
  }

  /** Writes the remaining rows, the indexes and the checkpoint, and closes the file without syncing it. */
  finish({ position, chain }: Checkpoint): void {
    this.writer.flush();
    for (const sql of buildSchemaSql(this.view, this.layout).indexes) this.db.exec(sql);
    this.db.prepare(CHECKPOINT).run(position, chain);
    this.db.exec('COMMIT');
    this.db.exec('PRAGMA locking_mode = NORMAL');
    this.db.exec('PRAGMA journal_mode = WAL');
    this.db.close();
  }

  abandon(): void {
    if (this.db.isOpen) this.db.close();
  }
}

/**
 * Opens a view file, and checks that it matches this view, its version and this log's history.
 * @throws ViewFileUnusable if the view must be rebuilt
 */
export function openViewFile(
  path: string,
  view: View,
  log: Pick<LogReader, 'chainAt'>,
  mode: 'write' | 'read',
): { db: DatabaseSync; checkpoint: Checkpoint } {
  const db = new DatabaseSync(path, { readOnly: mode === 'read' });
  try {
    // Check the header before setting any pragma, so that a foreign file is not modified.
    const application = db.prepare('PRAGMA application_id').get()?.['application_id'];
    const format = db.prepare('PRAGMA user_version').get()?.['user_version'];
    if (application !== APPLICATION || format !== FORMAT)
      throw new ViewFileUnusable(path, 'is no view file of this format');
    applyPragmas(db, mode === 'read' ? READING : LIVE);
    const own = db.prepare('SELECT name, version, tables FROM "~view"').get() as
      | { name: string; version: number; tables: string }
      | undefined;
    if (!own) throw new ViewFileUnusable(path, 'does not say of which view it is');
    if (own.name !== view.name) throw new ViewFileUnusable(path, `holds the view ${own.name}`);
    if (mode === 'write' && (own.version !== view.version || own.tables !== serialiseTables(view)))
      throw new ViewFileUnusable(path, 'holds another definition of the view');
    if (mode === 'read' && !withRowDamageDetection(() => coversTables(own.tables, view)))
      throw new ViewFileUnusable(path, 'lacks tables or columns of the view');
    const checkpoint = readCheckpoint(path, db);
    if (log.chainAt(checkpoint.position) !== checkpoint.chain)
      throw new ViewFileUnusable(path, `is of another history: the log has no such event ${checkpoint.position}`);
    return { db, checkpoint };
  } catch (error) {
    db.close();
    throw toOpenFileError(path, error);
  }
}

const toOpenFileError = (path: string, error: unknown): unknown =>
  isDamage(error) || error instanceof RowsDamaged ? new ViewFileUnusable(path, `is damaged: ${error.message}`) : error;

/**
 * SQLite's result codes that mean a damaged file: SQLITE_ERROR (a table is missing), SQLITE_CORRUPT and SQLITE_NOTADB.
 */
const DAMAGED = new Set([1, 11, 26]);

/** Whether the error means that the file is damaged and must be rebuilt. */
export const isDamage = (error: unknown): error is Error => isSqliteError(error) && DAMAGED.has(error.errcode & 0xff);

/** @throws ViewFileUnusable if the file has no checkpoint */
export function readCheckpoint(path: string, db: DatabaseSync): Checkpoint {
  const row = db.prepare('SELECT position, chain FROM "~checkpoint"').get() as Checkpoint | undefined;
  if (!row) throw new ViewFileUnusable(path, 'does not say how far it is');
  return { position: row.position, chain: row.chain };
}

interface Table {
  readonly kind: string;
  readonly columns: Readonly<Record<string, string>>;
  readonly lists: readonly (readonly string[])[];
  readonly ordered?: readonly string[];
  readonly text?: readonly string[];
}

/**
 * Whether an older version's file has all the tables, columns and lists that the current definition needs for reads.
 */
function coversTables(text: string, view: View): boolean {
  const held = JSON.parse(text) as Record<string, Table>;
  return Object.entries(view.tables as Record<string, Table>).every(([name, wanted]) => {
    const own = held[name];
    if (!own || own.kind !== wanted.kind) return false;
    const lists = new Set(own.lists.map((list) => [...list].sort().join()));
    return (
      Object.entries(wanted.columns).every(([column, type]) => own.columns[column] === type) &&
      wanted.lists.every((list) => lists.has([...list].sort().join())) &&
      (wanted.ordered ?? []).every((column) => own.ordered?.includes(column)) &&
      (wanted.text === undefined || wanted.text.join() === own.text?.join())
    );
  });
}

/** A view file that is updated live. Each batch of rows is committed together with its checkpoint. */
export class LiveViewFile {
  readonly path: string;
  readonly writer: ViewWriter;
  private readonly db: DatabaseSync;
  private readonly write: { run(position: number, chain: string): unknown };
  private inTransaction = false;

  /** Creates an empty file, to be projected live from the first event. */
  static create(path: string, view: View, layout: readonly TableLayout[], genesis: Checkpoint): LiveViewFile {
    const db = createViewFile(path, view, layout, LIVE);
    try {
      for (const sql of buildSchemaSql(view, layout).indexes) db.exec(sql);
      const file = new LiveViewFile(path, view, layout, db);
      file.inTransaction = true;
      file.commit(genesis);
      return file;
    } catch (error) {
      db.close();
      throw error;
    }
  }

  /** @throws ViewFileUnusable */
  static open(
    path: string,
    view: View,
    layout: readonly TableLayout[],
    log: Pick<LogReader, 'chainAt'>,
  ): { file: LiveViewFile; checkpoint: Checkpoint } {
    const { db, checkpoint } = openViewFile(path, view, log, 'write');
    try {
      return { file: new LiveViewFile(path, view, layout, db), checkpoint };
    } catch (error) {
      db.close();
      throw toOpenFileError(path, error);
    }
  }

  private constructor(path: string, view: View, layout: readonly TableLayout[], db: DatabaseSync) {
    this.path = path;
    this.db = db;
    this.write = db.prepare(CHECKPOINT);
    this.writer = new ViewWriter(view, layout, db, true);
  }

  begin(): void {
    if (this.inTransaction) return;
    this.db.exec('BEGIN IMMEDIATE');
    this.inTransaction = true;
  }

  commit({ position, chain }: Checkpoint): void {
    this.begin();
    this.writer.flush();
    this.write.run(position, chain);
    this.db.exec('COMMIT');
    this.inTransaction = false;
  }

  /** Discards all changes since the last commit. */
  rollback(): void {
    if (this.inTransaction && this.db.isTransaction) this.db.exec('ROLLBACK');
    this.inTransaction = false;
    this.writer.reload();
  }

  close(): void {
    if (this.db.isOpen) this.db.close();
  }
}
