// What worker threads need for counting stock.
import type { Registered } from '../registered.ts';

export const countsRegistry: Registered = { events: [], views: [], processes: [], inquiries: [] };
