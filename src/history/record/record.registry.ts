// Registers the record's view, for worker threads.
import type { Registered } from '#runtime';
import { recordView } from './record.view.ts';

export const recordRegistry: Registered = { events: [], views: [recordView], processes: [], inquiries: [] };
