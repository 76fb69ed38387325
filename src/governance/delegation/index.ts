import type { Registered } from '#runtime';
import { delegationEvents } from './delegation.ts';
import { delegationsView } from './delegation.view.ts';

export const delegationRegistry: Registered = { events: [delegationEvents], views: [delegationsView] };
