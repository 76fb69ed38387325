// What worker threads need for handing over loads.
import type { Registered } from '../registered.ts';

export const handoversRegistry: Registered = { events: [], views: [], processes: [], inquiries: [] };
