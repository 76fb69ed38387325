// What worker threads need for tracing and adding up.
import type { Registered } from '../registered.ts';

export const ledgerRegistry: Registered = { events: [], views: [], processes: [], inquiries: [] };
