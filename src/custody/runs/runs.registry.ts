// Registers the facility and run events and the production view for worker threads.
import type { Registered } from '#runtime';
import { facilityEvents } from './facilities/facility.ts';
import { production } from './production.view.ts';
import { runEvents } from './recording/run.ts';

export const runsRegistry: Registered = {
  events: [facilityEvents, runEvents],
  views: [production],
  processes: [],
  inquiries: [],
};
