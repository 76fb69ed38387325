// Public exports of media (published pictures, sound and film), and of the rules on who may publish.
export * from './addresses.ts';
export * from './media.events.ts';
export * from './media.queries.ts';
export { mediaRegistry } from './media.registry.ts';
export { mediaView } from './media.view.ts';
export * from './medium.ts';
export { mediaRejections, mediumSizeLimit } from './rejections.ts';
export * from './writers.ts';
