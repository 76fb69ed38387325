// Public exports of documentaries. The download format has its own index.
export * from './documentaries.queries.ts';
export { documentariesRegistry } from './documentaries.registry.ts';
export * from './documentaries.view.ts';
export type { Period } from './documentary.events.ts';
export * from './rejections.ts';
export * from './tonnage.ts';
