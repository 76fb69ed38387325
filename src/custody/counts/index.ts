import type { Registered } from '#runtime';
import { countEvents } from './count.events.ts';
import { stockCountsView } from './counts.view.ts';

export * from './counts.queries.ts';
export { stockCountsView };

export const countsRegistry: Registered = { events: [countEvents], views: [stockCountsView] };
