// Registers the heaps view for worker threads.
import type { Registered } from '#runtime';
import { heapsView } from './heaps.view.ts';

export const heapsRegistry: Registered = { events: [], views: [heapsView], processes: [], inquiries: [] };
