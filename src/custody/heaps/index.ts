// What pages need for splitting, merging and writing off lots.
export * from './heaps.commands.ts';
export * from './heaps.queries.ts';
export * from './operations.ts';
export { heapsView } from './heaps.view.ts';
