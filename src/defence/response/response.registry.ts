// What worker threads need for answering an incident.
import { holdsView } from '#custody/holds';
import type { Registered } from '#runtime';
import { responseEvents } from './response.events.ts';
import { reopeningTasks } from './response.process.ts';
import { responseView } from './response.view.ts';

export const responseRegistry: Registered = {
  events: [responseEvents],
  views: [responseView, holdsView],
  processes: [reopeningTasks],
  inquiries: [],
};
