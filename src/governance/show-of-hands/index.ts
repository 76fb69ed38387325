import type { Registered } from '#runtime';
import { concludeShowOfHandsProcess } from './show-of-hands.ts';

export * from './meeting.queries.ts';
export * from './show-of-hands.ts';
export * from './tellers.ts';

export const showOfHandsRegistry: Registered = { processes: [concludeShowOfHandsProcess] };
