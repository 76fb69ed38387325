// What other features may use of holds.
export * from './holds.queries.ts';
export { holdsView } from './holds.view.ts';
