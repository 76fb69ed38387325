// The index of which events touch which streams. The table is created in the same commit as the first touch.
import type { DatabaseSync, StatementSync } from 'node:sqlite';
import type { EventMetadata } from '../event-log.ts';
import { FILE_FORMAT } from './schema.ts';

const TABLE =
  'CREATE TABLE touch (stream INTEGER NOT NULL, position INTEGER NOT NULL, PRIMARY KEY (stream, position)) STRICT, WITHOUT ROWID';

/** The streams that a row touches. Most rows touch none, so a text search avoids parsing their metadata. */
export function touchesOf(row: { readonly void: boolean; readonly metadata: string }): readonly string[] {
  if (row.void || !row.metadata.includes('"touches"')) return [];
  return [...new Set((JSON.parse(row.metadata) as EventMetadata).touches)];
}

const prepareTouchStatements = (db: DatabaseSync) => ({
  last: db.prepare('SELECT position FROM touch WHERE stream = ? ORDER BY position DESC LIMIT 1'),
  between: db.prepare(
    'SELECT position FROM touch WHERE stream = ? AND position > ? AND position <= ? ORDER BY position LIMIT +?',
  ),
  count: db.prepare('SELECT count(*) AS n FROM touch WHERE position <= ?'),
  add: db.prepare('INSERT INTO touch VALUES (?, ?)'),
});

/** Reads and writes the touch index. Its methods take a stream's integer id in the file, not its name. */
export class Touches {
  private readonly db: DatabaseSync;
  private readonly format: StatementSync;
  private prepared: ReturnType<typeof prepareTouchStatements> | undefined;

  constructor(db: DatabaseSync) {
    this.db = db;
    this.format = db.prepare('PRAGMA user_version');
  }

  /** Position of the stream's last touch; 0 when there is none. */
  lastPosition(stream: number): number {
    return Number(this.statementsIfTableExists()?.last.get(stream)?.['position'] ?? 0);
  }

  positionsBetween(stream: number, after: number, upTo: number, limit: number): number[] {
    return (
      this.statementsIfTableExists()
        ?.between.all(stream, after, upTo, limit)
        .map((row) => Number(row['position'])) ?? []
    );
  }

  count(upTo: number): number {
    return Number(this.statementsIfTableExists()?.count.get(upTo)?.['n'] ?? 0);
  }

  /** Must be called inside the writer's transaction. */
  add(stream: number, position: number): void {
    if (!this.statementsIfTableExists()) this.db.exec(`${TABLE}; PRAGMA user_version = ${FILE_FORMAT}`);
    this.prepared ??= prepareTouchStatements(this.db);
    this.prepared.add.run(stream, position);
  }

  /** Returns undefined while the table does not exist. Another connection may create it at any time. */
  private statementsIfTableExists(): ReturnType<typeof prepareTouchStatements> | undefined {
    if (!this.prepared && this.format.get()?.['user_version'] === FILE_FORMAT)
      this.prepared = prepareTouchStatements(this.db);
    return this.prepared;
  }
}
