import type { Registered } from '#runtime';
import { storiesView } from './stories.view.ts';
import { storyEvents } from './story.events.ts';

export * from './quoted-totals.ts';
export * from './quotes.ts';
export * from './stories.queries.ts';
export * from './stories.view.ts';
export * from './story.events.ts';
export { whyCannotQuote } from './story.ts';
export * from './totals.ts';

export const storiesRegistry: Registered = { events: [storyEvents], views: [storiesView] };
