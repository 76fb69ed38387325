// What worker threads need for packing lots.
import type { Registered } from '../registered.ts';

export const containersRegistry: Registered = { events: [], views: [], processes: [], inquiries: [] };
