// Reading the response to an incident. It is for whoever may see the incident.
import type { ReaderOf } from '#runtime';
import type { IncidentRow } from '../incidents/incidents.queries.ts';
import type { TASK_STATES } from './response.ts';
import type { responseView } from './response.view.ts';

export type ResponseTables = ReaderOf<typeof responseView.tables>;
type RowIn<T extends keyof ResponseTables> = NonNullable<ReturnType<ResponseTables[T]['get']>>;

export type CountdownRow = RowIn<'countdown'>;
export type TaskRow = RowIn<'task'> & { readonly state: (typeof TASK_STATES)[number] };

/** In the order in which they were added. */
export const tasksIn = (tables: ResponseTables, { key }: IncidentRow): TaskRow[] =>
  [...tables.task.scan({ incident: key })] as TaskRow[];

/** Oldest first. A text is null if its author's key was destroyed. */
export const reportsOn = (tables: ResponseTables, { key }: TaskRow, open: (sealed: string) => string | undefined) =>
  Array.from(tables.report.scan({ task: key }), (row) => ({ ...row, text: open(row.text) ?? null }));
