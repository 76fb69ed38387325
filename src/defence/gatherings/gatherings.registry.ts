// Registers the events and the view of gatherings, for worker threads.
import type { Registered } from '#runtime';
import { gatheringEvents } from './gathering.events.ts';
import { gatheringsView } from './gatherings.view.ts';

export const gatheringsRegistry: Registered = {
  events: [gatheringEvents],
  views: [gatheringsView],
  processes: [],
  inquiries: [],
};
