// Registers the handover events for worker threads.
import type { Registered } from '#runtime';
import { differenceEvents } from './difference.ts';
import { photosEvents } from './photos.ts';

export const handoversRegistry: Registered = {
  events: [differenceEvents, photosEvents],
  views: [],
  processes: [],
  inquiries: [],
};
