// The table in which a view keeps every wording of the texts that can be corrected.
import { instantOf, mayReadWithdrawn, type Viewer } from '#kernel';
import { facts, type Columns, type Page } from '#runtime';
import { MAX_CORRECTIONS } from './correction.ts';

/** @param columns those that hold what was written */
export const wordingsTable = <const C extends Columns>(columns: C) =>
  facts({ of: 'text', by: 'text', at: 'instant', ...columns }, [['of']]);

/** The columns that every wording has. `of` is the key of the text that it belongs to. */
export const wordingColumns = (of: string, by: string, time: number) => ({ of, by, at: instantOf(time) });

interface Wording {
  readonly key: string;
  readonly of: string;
  readonly by: string;
}

type WordingsAsked = { readonly where: { readonly of: string }; readonly order: 'newest'; readonly limit: number };

interface WordingsReader<W> {
  list(options: WordingsAsked): Page<W>;
}

export interface WordsReader {
  readonly viewer: Viewer;
  /** Decrypts a personal text; undefined if its author's key was destroyed. */
  readonly open: (sealed: string) => string | undefined;
}

/**
 * The wordings of a text that the viewer may read, oldest first and ending with the present one. Empty if it was never
 * corrected. The limit matters only for a complaint about a vote, which can be corrected more often.
 */
export function listWordings<W extends Wording>(
  table: WordingsReader<W>,
  of: string,
  viewer: Viewer,
  judges: readonly string[] = [],
): W[] {
  const { rows } = table.list({ where: { of }, order: 'newest', limit: MAX_CORRECTIONS + 1 });
  if (rows.length < 2) return [];
  return rows.filter(({ by }, index) => index === 0 || mayReadWithdrawn(viewer, [by, ...judges])).toReversed();
}

/** Like `listWordings`, for a personal text. Each `text` is decrypted, or null if its author's key was destroyed. */
export const listPersonalWordings = <W extends Wording & { readonly text: string }>(
  table: WordingsReader<W>,
  of: string,
  { viewer, open }: WordsReader,
  judges: readonly string[],
) => listWordings(table, of, viewer, judges).map(({ text, ...row }) => ({ ...row, text: open(text) ?? null }));

/**
 * For a read of the past. `replacementOf` gives the present wording of a text if the viewer may no longer read the one
 * that it had then. `wordings` is the table to go with that.
 */
export function compareWordings<T extends object, W extends Wording>(
  past: T & WordingsReader<W>,
  present: WordingsReader<W>,
  viewer: Viewer,
  judgesOf: (text: string) => readonly string[] = () => [],
) {
  function replacementOf(of: string): W | undefined {
    const [then, now] = [past, present].map(
      (table) => table.list({ where: { of }, order: 'newest', limit: 1 }).rows[0],
    );
    return !then || then.key === now?.key || mayReadWithdrawn(viewer, [then.by, ...judgesOf(of)]) ? undefined : now;
  }
  const list = (asked: WordingsAsked) => (replacementOf(asked.where.of) ? present : past).list(asked);
  return { replacementOf, wordings: { ...past, list } };
}
