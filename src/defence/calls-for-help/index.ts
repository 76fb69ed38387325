import type { Registered } from '#runtime';
import { callEvents } from './call.events.ts';
import { callsView } from './calls.view.ts';

export * from './call.events.ts';
export * from './call.ts';
export * from './calls.queries.ts';
export { callsView } from './calls.view.ts';
export * from './links.ts';
export { callRejections, PLEDGES_AN_HOUR } from './rejections.ts';

export const callsForHelpRegistry: Registered = { events: [callEvents], views: [callsView] };
