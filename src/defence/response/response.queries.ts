// Queries on an incident's tasks and their reports. Anybody who may see the incident may read them.
import type { WordsReader } from '#community';
import type { ReaderOf } from '#runtime';
import { mayReadWords, type IncidentRow } from '../incidents/index.ts';
import type { responseView } from './response.view.ts';

export type ResponseTables = ReaderOf<typeof responseView.tables>;
type RowIn<T extends keyof ResponseTables> = NonNullable<ReturnType<ResponseTables[T]['get']>>;

export type CountdownRow = RowIn<'countdown'>;
export type TaskRow = RowIn<'task'>;

/** Who has said that they are on their way to the incident's present place, earliest first. */
export const listResponders = (tables: ResponseTables, { key, movedAt }: IncidentRow): RowIn<'responder'>[] =>
  [...tables.responder.scan({ incident: key })].filter(({ since }) => since > (movedAt ?? 0));

/** Who has set out for any of its places, or has one of its tasks. */
export const listHelpers = ({ responder, task }: ResponseTables, incident: string): string[] => [
  ...Array.from(responder.scan({ incident }), ({ by }) => by),
  ...[...task.scan({ incident })].flatMap(({ state, by }) => (state === 'taken' && by ? by : [])),
];

/** An incident's tasks, oldest first. */
export const listIncidentTasks = (tables: ResponseTables, { key }: IncidentRow): TaskRow[] => [
  ...tables.task.scan({ incident: key }),
];

/** A task's reports, decrypted, oldest first. `text` is null if it was erased, or the reader may no longer read it. */
export const listTaskReports = (
  tables: ResponseTables,
  { key }: TaskRow,
  { agreedAt }: IncidentRow,
  { viewer, open }: WordsReader,
) =>
  Array.from(tables.report.scan({ task: key }), (row) => ({
    ...row,
    text: mayReadWords(viewer, row.by, agreedAt) ? (open(row.text) ?? null) : null,
  }));
