// Public exports of incident response.
export * from './response.events.ts';
export * from './response.queries.ts';
export { responseRejections } from './rejections.ts';
export { responseRegistry } from './response.registry.ts';
export { responseView } from './response.view.ts';
