// The correction commands, queries and view that pages use.
export type { BlockingAct } from './correction-effects.ts';
export * from './correction.commands.ts';
export * from './corrections.queries.ts';
export { correctionsView } from './corrections.view.ts';
