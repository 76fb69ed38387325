// The stock count commands, queries and view that pages use.
export * from './count.commands.ts';
export type { Comparison, Outcome } from './count.events.ts';
export * from './counts.queries.ts';
export * from './counts.view.ts';
