import type { Registered } from '#runtime';
import { movementEvents } from './movement.events.ts';
import { placeEvents } from './place.ts';

export * from './movement.events.ts';
export * from './place.ts';
export * from './rejections.ts';

export const movementsRegistry: Registered = { events: [movementEvents, placeEvents] };
