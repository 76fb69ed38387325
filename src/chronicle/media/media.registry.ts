// What worker threads need for published pictures, sound and film.
import type { Registered } from '#runtime';
import { mediaEvents } from './media.events.ts';
import { mediaView } from './media.view.ts';

export const mediaRegistry: Registered = { events: [mediaEvents], views: [mediaView], processes: [], inquiries: [] };
