// Registers the stock count events and view for worker threads.
import type { Registered } from '#runtime';
import { countEvents } from './count.events.ts';
import { stockCountsView } from './counts.view.ts';

export const countsRegistry: Registered = {
  events: [countEvents],
  views: [stockCountsView],
  processes: [],
  inquiries: [],
};
