// The table in which a view keeps every wording of the texts that can be corrected.
import { instantOf } from '#kernel';
import { facts, type Columns } from '#runtime';

/** @param columns those that hold what was written */
export const wordingsTable = <const C extends Columns>(columns: C) =>
  facts({ of: 'text', by: 'text', at: 'instant', ...columns }, [['of']]);

/** The columns that every wording has. `of` is the key of the text that it belongs to. */
export const wordingColumns = (of: string, by: string, time: number) => ({ of, by, at: instantOf(time) });

/** Every wording of a text that was corrected, oldest first. The last one is the present text. Otherwise empty. */
export function listWordings<W>(table: { scan(where: { of: string }): Iterable<W> }, of: string): W[] {
  const wordings = [...table.scan({ of })];
  return wordings.length > 1 ? wordings : [];
}

/** Like `listWordings`, for a personal text. Each `text` is decrypted, or null if its author's key was destroyed. */
export const listPersonalWordings = <W extends { readonly text: string }>(
  table: { scan(where: { of: string }): Iterable<W> },
  of: string,
  open: (sealed: string) => string | undefined,
) => listWordings(table, of).map(({ text, ...row }) => ({ ...row, text: open(text) ?? null }));
