// What worker threads need for splitting, merging and writing off lots.
import type { Registered } from '../registered.ts';

export const heapsRegistry: Registered = { events: [], views: [], processes: [], inquiries: [] };
