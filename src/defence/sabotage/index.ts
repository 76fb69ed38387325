import type { Registered } from '#runtime';
import { sabotageEvents } from './sabotage.ts';

export * from './sabotage.ts';

export const sabotageRegistry: Registered = { events: [sabotageEvents] };
