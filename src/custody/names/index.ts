import type { Registered } from '#runtime';
import { sourceEvents } from './source.ts';

export const namesRegistry: Registered = { events: [sourceEvents] };
