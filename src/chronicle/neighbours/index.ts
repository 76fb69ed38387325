// Public exports of neighbouring communities.
export { neighboursRegistry } from './neighbours.registry.ts';
export type { Headline } from './bulletin.ts';
export { mayChooseNeighbours } from './neighbour.ts';
export { allNeighbours, neighbourById, type ConflictFound, type NeighbourDetails } from './neighbours.queries.ts';
export { neighboursView } from './neighbours.view.ts';
