// What worker threads need for documentaries.
import type { Registered } from '#runtime';
import { documentariesView } from './documentaries.view.ts';
import { documentaryEvents } from './documentary.events.ts';

export const documentariesRegistry: Registered = {
  events: [documentaryEvents],
  views: [documentariesView],
  processes: [],
  inquiries: [],
};
