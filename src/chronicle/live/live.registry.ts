// Registers the events and the view of live pages, for worker threads.
import type { Registered } from '#runtime';
import { liveEvents } from './live.events.ts';
import { liveView } from './live.view.ts';

export const liveRegistry: Registered = { events: [liveEvents], views: [liveView], processes: [], inquiries: [] };
