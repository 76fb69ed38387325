import type { Registered } from '#runtime';
import { differenceEvents } from './difference.ts';
import { photosEvents } from './photos.ts';

export type { DifferenceEvent } from './difference.ts';
export type { PhotosEvent } from './photos.ts';

export const handoversRegistry: Registered = { events: [differenceEvents, photosEvents] };
