// What worker threads need for correcting entries.
import type { Registered } from '../registered.ts';

export const correctionsRegistry: Registered = { events: [], views: [], processes: [], inquiries: [] };
