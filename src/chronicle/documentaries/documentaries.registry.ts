// Registers the events and the view of documentaries, for worker threads.
import type { Registered } from '#runtime';
import { documentariesView } from './documentaries.view.ts';
import { documentaryEvents } from './documentary.events.ts';

export const documentariesRegistry: Registered = {
  events: [documentaryEvents],
  views: [documentariesView],
  processes: [],
  inquiries: [],
};
