// The table in which a view keeps every wording of the texts that can be corrected.
import { instantOf } from '#kernel';
import { facts, type Columns, type Page } from '#runtime';
import { MAX_CORRECTIONS } from './correction.ts';

/** @param columns those that hold what was written */
export const wordingsTable = <const C extends Columns>(columns: C) =>
  facts({ of: 'text', by: 'text', at: 'instant', ...columns }, [['of']]);

/** The columns that every wording has. `of` is the key of the text that it belongs to. */
export const wordingColumns = (of: string, by: string, time: number) => ({ of, by, at: instantOf(time) });

interface WordingsReader<W> {
  list(options: { where: { of: string }; order: 'newest'; limit: number }): Page<W>;
}

/**
 * The wordings of a text, oldest first and ending with the present one. Empty if it was never corrected. The limit
 * matters only for a complaint about a vote, which can be corrected more often.
 */
export function listWordings<W>(table: WordingsReader<W>, of: string): W[] {
  const { rows } = table.list({ where: { of }, order: 'newest', limit: MAX_CORRECTIONS + 1 });
  return rows.length > 1 ? rows.toReversed() : [];
}

/** Like `listWordings`, for a personal text. Each `text` is decrypted, or null if its author's key was destroyed. */
export const listPersonalWordings = <W extends { readonly text: string }>(
  table: WordingsReader<W>,
  of: string,
  open: (sealed: string) => string | undefined,
) => listWordings(table, of).map(({ text, ...row }) => ({ ...row, text: open(text) ?? null }));
