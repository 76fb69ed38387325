import type { Registered } from '#runtime';
import { partyEvents } from './party.ts';

export * from './correcting.ts';
export * from './party.projection.ts';
export * from './party.ts';
export * from './representation.ts';

export const partiesRegistry: Registered = { events: [partyEvents] };
