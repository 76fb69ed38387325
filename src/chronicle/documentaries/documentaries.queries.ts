// Queries on documentaries. They are public, but a withdrawn one is hidden even when reading at a past position.
import type { Day, Period } from '#kernel';
import { toPageOptions, type Page, type RequestedPage } from '#runtime';
import type { DocumentaryRow, DocumentaryTables } from './documentaries.view.ts';
import { documentaryRejections } from './rejections.ts';

/** @throws Rejection NoSuchDocumentary */
export function documentaryById(tables: DocumentaryTables, present: DocumentaryTables, id: string): DocumentaryRow {
  const row = present.documentary.get(id) && tables.documentary.get(id);
  if (!row) throw documentaryRejections.NoSuchDocumentary();
  return row;
}

/** A page of documentaries, newest first, excluding any that have since been withdrawn. */
export function listDocumentaries(
  tables: DocumentaryTables,
  present: DocumentaryTables,
  asked: RequestedPage = {},
): Page<DocumentaryRow> {
  const page = tables.documentary.list({ order: 'newest', ...toPageOptions(asked) });
  return { ...page, rows: page.rows.filter(({ key }) => present.documentary.get(key)) };
}

/** A documentary with the dashboard's figures for a period. */
export type ReportRow = DocumentaryRow & { readonly period: Period; readonly figuresAsOf: number };

export const isReport = (row: DocumentaryRow): row is ReportRow => row.period !== null && row.figuresAsOf !== null;

/** The reports whose period is over, so that no entry changes their figures any more. The latest period comes first. */
export const listFixedReports = ({ documentary }: DocumentaryTables, today: Day): ReportRow[] =>
  [...documentary.scan()]
    .filter(isReport)
    .filter(({ period }) => period.to < today)
    .toSorted((a, b) => b.period.to.localeCompare(a.period.to) || b.figuresAsOf - a.figuresAsOf);
