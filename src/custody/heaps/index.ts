// The heap commands, queries and view that pages use.
export * from './heaps.commands.ts';
export * from './heaps.queries.ts';
export * from './operations.ts';
export { heapsView } from './heaps.view.ts';
