// What worker threads need for facilities, runs and yields.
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
