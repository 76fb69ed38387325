import type { Registered } from '#runtime';
import { containerEvents } from './container.ts';
import { containersView } from './containers.view.ts';

export * from './containers.view.ts';

export const containersRegistry: Registered = { events: [containerEvents], views: [containersView] };
