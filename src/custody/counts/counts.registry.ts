// What worker threads need for counting stock.
import type { Registered } from '#runtime';
import { countEvents } from './count.events.ts';
import { stockCounts } from './counts.view.ts';

export const countsRegistry: Registered = { events: [countEvents], views: [stockCounts], processes: [], inquiries: [] };
