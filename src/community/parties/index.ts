import type { Registered } from '#runtime';
import { partyEvents } from '../directory/party.ts';

export * from './correcting.ts';
export * from './doubles.ts';
export * from './representation.ts';

export const partiesRegistry: Registered = { events: [partyEvents] };
