// Statements that return each row as an array of cells, which is faster than an object.
import type { DatabaseSync, SQLInputValue } from 'node:sqlite';

export interface ArrayStatement<Cells> {
  get(...parameters: SQLInputValue[]): Cells | undefined;
  all(...parameters: SQLInputValue[]): Cells[];
}

/** `Cells` is the tuple that the SQL selects. node:sqlite itself types every row as an object. */
export function prepareArrays<Cells extends readonly unknown[]>(db: DatabaseSync, sql: string): ArrayStatement<Cells> {
  const statement = db.prepare(sql);
  statement.setReturnArrays(true);
  return statement as unknown as ArrayStatement<Cells>;
}
