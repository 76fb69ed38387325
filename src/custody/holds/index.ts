// The hold queries, view and checks that other modules use.
export * from './holds.queries.ts';
export { holdsView } from './holds.view.ts';
export { holdsOn, rejectionIfOnHold } from './on-hold.ts';
