// Maintains a temporal table's full-text index.
// Each version of a row's text is a separate FTS5 document and is never removed, so that past states can be searched.
// Words are normalised before indexing, so the tokenizer only has to split them.
import type { DatabaseSync, StatementSync } from 'node:sqlite';
import type { SqlValue } from './columns.ts';
import { quoteIdentifier, type TextLayout } from './layout.ts';
import { toIndexTokens } from './tokens.ts';

export class TextRowsWriter {
  private readonly columns: readonly number[];
  private readonly code: number | undefined;
  private readonly index: StatementSync;
  private readonly open: StatementSync;
  private readonly close: StatementSync;
  private readonly greatest: StatementSync;
  private last = 0;

  constructor(db: DatabaseSync, { columns, code, at }: TextLayout) {
    this.columns = columns;
    this.code = code;
    const versions = quoteIdentifier(`${at}~versions`);
    this.index = db.prepare(`INSERT INTO ${quoteIdentifier(at)} (rowid, words) VALUES (?, ?)`);
    this.open = db.prepare(`INSERT INTO ${versions} (doc, _id, _from, _to) VALUES (?, ?, ?, NULL)`);
    this.close = db.prepare(`UPDATE ${versions} SET _to = ? WHERE _id = ? AND _to IS NULL`);
    this.greatest = db.prepare(`SELECT max(doc) AS doc FROM ${versions}`);
    this.reload();
  }

  /** Whether any of the first `count` columns in `changed` is searchable. */
  indexesAnyOf(changed: readonly number[], count: number): boolean {
    for (let n = 0; n < count; n++) if (this.columns.includes(changed[n] as number)) return true;
    return false;
  }

  beginVersion(id: number, values: readonly SqlValue[], position: number): void {
    const text = this.columns.map((i) => values[i] ?? '').join(', ');
    const code = this.code === undefined ? undefined : String(values[this.code]);
    const doc = ++this.last;
    this.index.run(doc, toIndexTokens(text, code));
    this.open.run(doc, id, position);
  }

  endVersion(id: number, position: number): void {
    this.close.run(position, id);
  }

  /** Reloads the state from the file after a rollback. */
  reload(): void {
    this.last = (this.greatest.get() as { doc: number | null }).doc ?? 0;
  }
}
