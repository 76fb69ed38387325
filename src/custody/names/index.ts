import type { Registered } from '#runtime';
import { carryingOverProcess } from './carrying-over.ts';
import { sourceEvents } from './source.events.ts';

export const namesRegistry: Registered = { events: [sourceEvents], processes: [carryingOverProcess] };
