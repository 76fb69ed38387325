// What worker threads need for splitting, merging and writing off lots.
import type { Registered } from '#runtime';
import { heapsView } from './heaps.view.ts';

export const heapsRegistry: Registered = { events: [], views: [heapsView], processes: [], inquiries: [] };
