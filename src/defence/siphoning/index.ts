// Public exports for monitoring outside parties' attempts to get material.
export * from './patterns.queries.ts';
export { siphoningRejections, type Channel } from './report.ts';
export { siphoningRegistry } from './siphoning.registry.ts';
export type { Entry } from './siphoning.tables.ts';
export { siphoningView, FOLLOW_UP_DAYS } from './siphoning.view.ts';
export * from './summaries.queries.ts';
