// What worker threads need for taking loads in.
import type { Registered } from '../registered.ts';

export const intakeRegistry: Registered = { events: [], views: [], processes: [], inquiries: [] };
