// What worker threads need for taking in files of tickets.
import type { Registered } from '../registered.ts';

export const ticketsRegistry: Registered = { events: [], views: [], processes: [], inquiries: [] };
