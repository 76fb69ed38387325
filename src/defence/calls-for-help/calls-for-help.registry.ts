// Registers the events and the view of calls for help, for worker threads.
import type { Registered } from '#runtime';
import { callEvents } from './call.events.ts';
import { callsView } from './calls.view.ts';

export const callsForHelpRegistry: Registered = {
  events: [callEvents],
  views: [callsView],
  processes: [],
  inquiries: [],
};
