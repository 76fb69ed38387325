import type { Registered } from '#runtime';
import { liveEvents } from './live.events.ts';
import { liveView } from './live.view.ts';

export type { LiveFigures } from './figures.ts';
export * from './live.events.ts';
export { liveView } from './live.view.ts';
export { liveRejections } from './rejections.ts';

export const liveRegistry: Registered = { events: [liveEvents], views: [liveView] };
