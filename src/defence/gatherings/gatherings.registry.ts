// What worker threads need for gatherings.
import type { Registered } from '#runtime';
import { gatheringEvents } from './gathering.events.ts';
import { gatheringsView } from './gatherings.view.ts';

export const gatheringsRegistry: Registered = {
  events: [gatheringEvents],
  views: [gatheringsView],
  processes: [],
  inquiries: [],
};
