// What worker threads need for handing over loads.
import type { Registered } from '../registered.ts';
import { differenceEvents } from './difference.ts';

export const handoversRegistry: Registered = { events: [differenceEvents], views: [], processes: [], inquiries: [] };
