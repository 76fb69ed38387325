export * from './holds.queries.ts';
export { holdsView } from './holds.view.ts';
