// The view of published documentaries. A withdrawn one has no row.
import { instantOf } from '#kernel';
import { json, nullable, temporal, view, type Read, type ReaderOf } from '#runtime';
import type { Contents, DocumentaryEvent, Period } from './documentary.events.ts';

const tables = {
  documentary: temporal({
    title: 'text',
    introduction: 'text?',
    stories: json<readonly string[]>(),
    period: nullable(json<Period>()),
    figuresAsOf: 'integer?',
    isGross: 'boolean',
    publishedAt: 'instant',
    changedAt: 'instant?',
  }),
};

export type DocumentaryTables = ReaderOf<typeof tables>;

export type DocumentaryRow = Read<typeof tables.documentary.columns>;

const toDocumentaryColumns = ({ title, introduction, stories, period }: Contents) => ({
  title,
  introduction: introduction ?? null,
  stories,
  period: period ?? null,
});

export const documentariesView = view<DocumentaryEvent>()({
  name: 'documentaries',
  version: 3,
  tables,
  project: {
    DocumentaryPublished: ({ data, time, position }, rows) =>
      rows.documentary.open(data.documentary, {
        ...toDocumentaryColumns(data),
        figuresAsOf: data.countsByDay ? position : null,
        isGross: data.isGross === true,
        publishedAt: instantOf(time),
        changedAt: null,
      }),
    DocumentaryChanged: ({ data, time, position }, rows) =>
      rows.documentary.change(data.documentary, {
        ...toDocumentaryColumns(data),
        ...(data.countsByDay && { figuresAsOf: position, isGross: data.isGross === true }),
        ...(!data.period && { figuresAsOf: null, isGross: false }),
        changedAt: instantOf(time),
      }),
    DocumentaryWithdrawn: ({ data }, rows) => rows.documentary.close(data.documentary),
  },
});
