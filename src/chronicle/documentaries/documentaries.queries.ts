// Reading documentaries. They are everybody's, but a withdrawn one is gone from past moments too.
import { paging, type PageOf } from '#community';
import type { Page } from '#runtime';
import type { DocumentaryRow, DocumentaryTables } from './documentaries.view.ts';
import { documentaryRejections } from './rejections.ts';

/** @throws Rejection NoSuchDocumentary */
export function documentaryById(tables: DocumentaryTables, present: DocumentaryTables, id: string): DocumentaryRow {
  const row = present.documentary.get(id) && tables.documentary.get(id);
  if (!row) throw documentaryRejections.NoSuchDocumentary();
  return row as DocumentaryRow;
}

/** Newest first. */
export function documentariesIn(
  tables: DocumentaryTables,
  present: DocumentaryTables,
  asked: PageOf = {},
): Page<DocumentaryRow> {
  const page = tables.documentary.list({ order: 'newest', ...paging(asked) }) as Page<DocumentaryRow>;
  return { ...page, rows: page.rows.filter(({ key }) => present.documentary.get(key)) };
}
