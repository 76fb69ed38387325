// What other modules may use of published pictures, sound and film, and of who may write for the public.
export * from './addresses.ts';
export * from './media.events.ts';
export * from './media.queries.ts';
export { mediaRegistry } from './media.registry.ts';
export { mediaView } from './media.view.ts';
export * from './medium.ts';
export { mediaRejections, largestMedium } from './rejections.ts';
export * from './writers.ts';
