import type { Registered } from '#runtime';
import { sourceEvents } from './source.events.ts';

export const namesRegistry: Registered = { events: [sourceEvents] };
