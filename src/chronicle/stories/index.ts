// Public exports of stories.
export * from './quotes.ts';
export * from './stories.queries.ts';
export { storiesRegistry } from './stories.registry.ts';
export * from './stories.view.ts';
export * from './story.events.ts';
export { whyCannotQuote } from './story.ts';
export * from './totals.ts';
