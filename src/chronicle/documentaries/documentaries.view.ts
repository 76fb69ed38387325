// The view of published documentaries. A withdrawn one has no row.
import { instantOf, type Instant } from '#kernel';
import { json, nullable, temporal, view, type Read, type ReaderOf } from '#runtime';
import type { Contents, DocumentaryEvent, Period } from './documentary.events.ts';

/** The change that replaced a report's figures. The earlier ones are those of the position before it. */
export interface Restatement {
  readonly position: number;
  readonly at: Instant;
}

const tables = {
  documentary: temporal({
    title: 'text',
    introduction: 'text?',
    stories: json<readonly string[]>(),
    period: nullable(json<Period>()),
    figuresAsOf: 'integer?',
    isGross: 'boolean',
    saysProposed: 'boolean',
    publishedAt: 'instant',
    changedAt: 'instant?',
    restatements: json<readonly Restatement[]>(),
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
  version: 5,
  tables,
  project: {
    DocumentaryPublished: ({ data, time, position }, rows) =>
      rows.documentary.open(data.documentary, {
        ...toDocumentaryColumns(data),
        figuresAsOf: data.countsByDay ? position : null,
        isGross: data.isGross === true,
        saysProposed: data.saysProposed === true,
        publishedAt: instantOf(time),
        changedAt: null,
        restatements: [],
      }),
    DocumentaryChanged({ data, time, position }, rows) {
      const { figuresAsOf, restatements } = rows.documentary.require(data.documentary);
      const replacesFigures = figuresAsOf !== null && (data.countsByDay === true || !data.period);
      rows.documentary.change(data.documentary, {
        ...toDocumentaryColumns(data),
        ...(data.countsByDay && {
          figuresAsOf: position,
          isGross: data.isGross === true,
          saysProposed: data.saysProposed === true,
        }),
        ...(!data.period && { figuresAsOf: null, isGross: false }),
        ...(replacesFigures && { restatements: [...restatements, { position, at: instantOf(time) }] }),
        changedAt: instantOf(time),
      });
    },
    DocumentaryWithdrawn: ({ data }, rows) => rows.documentary.close(data.documentary),
  },
});
