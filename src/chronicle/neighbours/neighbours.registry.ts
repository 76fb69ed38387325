// Registers the events and the view of neighbours, for worker threads.
import type { Registered } from '#runtime';
import { neighbourEvents } from './neighbour.events.ts';
import { neighboursView } from './neighbours.view.ts';

export const neighboursRegistry: Registered = {
  events: [neighbourEvents],
  views: [neighboursView],
  processes: [],
  inquiries: [],
};
