// What worker threads need for corrected names and sources.
import type { Registered } from '#runtime';
import { sourceEvents } from './source.ts';

export const namesRegistry: Registered = { events: [sourceEvents], views: [], processes: [], inquiries: [] };
