// What worker threads need for calls for help.
import type { Registered } from '#runtime';
import { callEvents } from './call.events.ts';
import { callsView } from './calls.view.ts';

export const callsForHelpRegistry: Registered = {
  events: [callEvents],
  views: [callsView],
  processes: [],
  inquiries: [],
};
