// Registers the events, views and process of incident response, for worker threads.
import { holdsView } from '#custody/holds';
import type { Registered } from '#runtime';
import { responseEvents } from './response.events.ts';
import { reopenTasksProcess } from './response.process.ts';
import { responseView } from './response.view.ts';

export const responseRegistry: Registered = {
  events: [responseEvents],
  views: [responseView, holdsView],
  processes: [reopenTasksProcess],
  inquiries: [],
};
