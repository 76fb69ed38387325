// Registers the events and the view of media, for worker threads.
import type { Registered } from '#runtime';
import { mediaEvents } from './media.events.ts';
import { mediaView } from './media.view.ts';

export const mediaRegistry: Registered = { events: [mediaEvents], views: [mediaView], processes: [], inquiries: [] };
