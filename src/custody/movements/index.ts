import type { Registered } from '#runtime';
import { movementEvents } from '../lot-state/movement.events.ts';
import { placeEvents } from './place.ts';

export * from './place.ts';
export * from './rejections.ts';

export const movementsRegistry: Registered = { events: [movementEvents, placeEvents] };
