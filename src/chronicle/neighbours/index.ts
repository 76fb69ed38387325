import type { Registered } from '#runtime';
import { neighbourEvents } from './neighbour.events.ts';
import { neighboursView } from './neighbours.view.ts';

export type { Headline } from './bulletin.ts';
export { mayChooseNeighbours } from './neighbour.ts';
export { allNeighbours, neighbourById, type ConflictFound, type NeighbourDetails } from './neighbours.queries.ts';
export { neighboursView } from './neighbours.view.ts';

export const neighboursRegistry: Registered = { events: [neighbourEvents], views: [neighboursView] };
