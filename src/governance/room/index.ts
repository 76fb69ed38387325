import type { Registered } from '#runtime';
import { runoffEvents } from '../proposal-state/runoff.events.ts';
import { roomClosingProcess } from './closing.ts';

export const roomRegistry: Registered = { events: [runoffEvents], processes: [roomClosingProcess] };
