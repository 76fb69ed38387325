import type { Registered } from '#runtime';
import { pollEvents } from './poll.events.ts';
import { pollExpiryProcess } from './poll.process.ts';
import { pollsView } from './polls.view.ts';

export const pollsRegistry: Registered = { events: [pollEvents], views: [pollsView], processes: [pollExpiryProcess] };
