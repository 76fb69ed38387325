// Public exports of live pages.
export type { LiveFigures } from './figures.ts';
export * from './live.events.ts';
export { liveRegistry } from './live.registry.ts';
export { liveView } from './live.view.ts';
export { liveRejections } from './rejections.ts';
