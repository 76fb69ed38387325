// What other modules may use of documentaries. The download's format is in bundle/.
export * from './documentaries.queries.ts';
export { documentariesRegistry } from './documentaries.registry.ts';
export * from './documentaries.view.ts';
export type { Period } from './documentary.events.ts';
export * from './rejections.ts';
export * from './tonnage.ts';
