import type { Registered } from '#runtime';
import { containerEvents } from './container.ts';
import { containersView } from './containers.view.ts';

export { containerById } from './containers.queries.ts';
export * from './containers.view.ts';

export const containersRegistry: Registered = { events: [containerEvents], views: [containersView] };
