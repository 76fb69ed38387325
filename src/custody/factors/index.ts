import type { Registered } from '#runtime';
import { factorEvents } from './factor.events.ts';
import { factorsView } from './factors.view.ts';

export * from './factors.view.ts';

export const factorsRegistry: Registered = { events: [factorEvents], views: [factorsView] };
