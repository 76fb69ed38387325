// What worker threads need for neighbouring communities.
import type { Registered } from '#runtime';
import { neighbourEvents } from './neighbour.events.ts';
import { neighboursView } from './neighbours.view.ts';

export const neighboursRegistry: Registered = {
  events: [neighbourEvents],
  views: [neighboursView],
  processes: [],
  inquiries: [],
};
