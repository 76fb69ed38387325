import type { Registered } from '#runtime';
import { restoreEvents } from './restore.ts';

export { loadRestore, type Restore } from './restore.ts';

export const restoresRegistry: Registered = { events: [restoreEvents] };
