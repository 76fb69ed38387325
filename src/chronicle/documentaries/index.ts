import type { Registered } from '#runtime';
import { documentariesView } from './documentaries.view.ts';
import { documentaryEvents } from './documentary.events.ts';

export * from './documentaries.queries.ts';
export * from './documentaries.view.ts';
export type { DocumentaryEvent, Period } from './documentary.events.ts';
export * from './rejections.ts';
export * from './tonnage.ts';

export const documentariesRegistry: Registered = { events: [documentaryEvents], views: [documentariesView] };
