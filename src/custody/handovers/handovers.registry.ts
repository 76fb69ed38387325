// What worker threads need for handing over loads.
import type { Registered } from '#runtime';
import { differenceEvents } from './difference.ts';
import { photosEvents } from './photos.ts';

export const handoversRegistry: Registered = {
  events: [differenceEvents, photosEvents],
  views: [],
  processes: [],
  inquiries: [],
};
