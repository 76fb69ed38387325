// Buffers the rows for one table, and inserts several per statement.
import type { DatabaseSync, StatementSync } from 'node:sqlite';
import type { SqlValue } from './columns.ts';

/** Parameters per statement. More than this gives no further speed-up. */
const PARAMETERS = 160;

export class Inserter {
  private readonly one: StatementSync;
  private readonly prepareSeveral: () => StatementSync;
  /** Prepared on first use, because that is costly and most tables never get this many rows at once. */
  private several: StatementSync | undefined;
  private readonly columns: number;
  private readonly full: number;
  private readonly pending: SqlValue[];
  private filled = 0;

  /** `target` is the quoted table name with its column list. */
  constructor(db: DatabaseSync, target: string, columns: number) {
    const rows = Math.max(1, Math.floor(PARAMETERS / columns));
    const row = `(${Array(columns).fill('?').join(', ')})`;
    this.columns = columns;
    this.full = rows * columns;
    this.pending = Array<SqlValue>(this.full).fill(null);
    this.one = db.prepare(`INSERT INTO ${target} VALUES ${row}`);
    // OR FAIL avoids a savepoint for each statement, which would also flush the text index. It is safe because an error
    // rolls back the whole transaction anyway.
    this.prepareSeveral = () => db.prepare(`INSERT OR FAIL INTO ${target} VALUES ${Array(rows).fill(row).join(', ')}`);
  }

  /**
   * Buffers a row. `before` holds the internal columns, such as `_id`, and `values` the declared ones. Both are copied,
   * so the caller may reuse the arrays.
   */
  add(before: readonly SqlValue[], values: readonly SqlValue[]): void {
    const { pending } = this;
    let at = this.filled;
    for (let i = 0; i < before.length; i++) pending[at++] = before[i] as SqlValue;
    for (let i = 0; i < values.length; i++) pending[at++] = values[i] as SqlValue;
    this.filled = at;
    if (at < this.full) return;
    this.filled = 0;
    (this.several ??= this.prepareSeveral()).run(...pending);
  }

  flush(): void {
    const { pending, columns, filled } = this;
    this.filled = 0;
    for (let at = 0; at < filled; at += columns) this.one.run(...pending.slice(at, at + columns));
  }

  /** Discards the buffered rows. */
  discardBufferedRows(): void {
    this.filled = 0;
  }
}
