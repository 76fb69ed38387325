// The response schema for the wordings of a corrected text.
import { rowOf } from '#http';
import type { Columns, FactTable } from '#runtime';
import { MAX_CORRECTIONS } from './correction.ts';

export const PERSONAL_WORDING = { type: ['string', 'null'], description: 'The text; null if it was erased.' };

/** @param columns describes those that hold what was written */
export const wordingsOf = <C extends Columns>(
  table: FactTable<C>,
  columns: { readonly [K in keyof C | 'key']?: object | string },
) => ({
  type: 'array',
  items: rowOf(table, {
    key: 'A unique key for this row.',
    of: 'The key of the text that this wording belongs to.',
    by: 'Id of the person who wrote this wording.',
    at: 'When it was written.',
    ...columns,
  }),
  description: `Up to ${MAX_CORRECTIONS} earlier wordings, oldest first, and then the present one. Only its author, auditors and judges get an earlier one. Empty unless the text was corrected.`,
});
