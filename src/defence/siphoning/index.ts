import type { Registered } from '#runtime';
import { attemptReportEvents } from './report.ts';
import { siphoningView } from './siphoning.view.ts';

export * from './figures.queries.ts';
export * from './patterns.queries.ts';
export type { AttemptReportEvent } from './report.ts';
export type { Entry } from './siphoning.tables.ts';
export { siphoningView, FOLLOW_UP_DAYS } from './siphoning.view.ts';
export * from './summaries.queries.ts';

export const siphoningRegistry: Registered = { events: [attemptReportEvents], views: [siphoningView] };
