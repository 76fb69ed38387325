// What worker threads need for live pages.
import type { Registered } from '#runtime';
import { liveEvents } from './live.events.ts';
import { liveView } from './live.view.ts';

export const liveRegistry: Registered = { events: [liveEvents], views: [liveView], processes: [], inquiries: [] };
