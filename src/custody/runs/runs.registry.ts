// What worker threads need for facilities, runs and yields.
import type { Registered } from '../registered.ts';

export const runsRegistry: Registered = { events: [], views: [], processes: [], inquiries: [] };
