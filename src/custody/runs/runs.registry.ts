// Registers the facility and run events and the production view for worker threads.
import type { Registered } from '#runtime';
import { facilityEvents } from './facilities/facility.ts';
import { productionView } from './production.view.ts';
import { runEvents } from './recording/run.ts';

export const runsRegistry: Registered = {
  events: [facilityEvents, runEvents],
  views: [productionView],
  processes: [],
  inquiries: [],
};
