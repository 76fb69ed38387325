import type { Registered } from '#runtime';
import { heapsView } from './heaps.view.ts';

export * from './heaps.queries.ts';
export { heapsView } from './heaps.view.ts';

export const heapsRegistry: Registered = { views: [heapsView] };
