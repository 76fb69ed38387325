import type { Registered } from '#runtime';
import { facilityEvents } from '../lot-state/facility.ts';
import { productionView } from './production.view.ts';
import { runEvents } from './recording/run.ts';

export * from './production.queries.ts';
export * from './production.view.ts';

export const runsRegistry: Registered = { events: [facilityEvents, runEvents], views: [productionView] };
