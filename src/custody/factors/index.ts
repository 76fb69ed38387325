import type { Registered } from '#runtime';
import { factorEvents } from './factor.events.ts';
import { factorKey, factorsView } from './factors.view.ts';

export { factorKey, factorsView };

export const factorsRegistry: Registered = { events: [factorEvents], views: [factorsView] };
