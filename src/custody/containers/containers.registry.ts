// What worker threads need for packing lots.
import type { Registered } from '#runtime';
import { containerEvents } from './container.ts';
import { containersView } from './containers.view.ts';

export const containersRegistry: Registered = {
  events: [containerEvents],
  views: [containersView],
  processes: [],
  inquiries: [],
};
