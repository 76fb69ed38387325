import type { Registered } from '#runtime';
import { breachEvents } from './breach.events.ts';
import { breachesView } from './breaches.view.ts';

export { readBreachAmounts, type BreachAmount } from './amounts.queries.ts';
export { loadStandingReport } from './breach.context.ts';
export { listBreaches, type Breach } from './breaches.queries.ts';
export { breachStream, type BreachEvent } from './breach.events.ts';

export const breachesRegistry: Registered = { events: [breachEvents], views: [breachesView] };
