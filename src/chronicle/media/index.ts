import type { Registered } from '#runtime';
import { mediaEvents } from './media.events.ts';
import { mediaView } from './media.view.ts';

export * from './addresses.ts';
export * from './media.events.ts';
export * from './media.queries.ts';
export { mediaView } from './media.view.ts';
export * from './medium.ts';
export { mediaRejections, mediumSizeLimit } from './rejections.ts';
export * from './writers.ts';

export const mediaRegistry: Registered = { events: [mediaEvents], views: [mediaView] };
