import type { Registered } from '#runtime';
import { gatheringEvents } from './gathering.events.ts';
import { gatheringsView } from './gatherings.view.ts';

export * from './calendar.ts';
export * from './gathering.events.ts';
export * from './gathering.ts';
export * from './gatherings.queries.ts';
export * from './gatherings.view.ts';
export type { MaterialReport, MaterialTotal } from './material-report.ts';
export * from './move.ts';
export { gatheringRejections } from './rejections.ts';

export const gatheringsRegistry: Registered = { events: [gatheringEvents], views: [gatheringsView] };
