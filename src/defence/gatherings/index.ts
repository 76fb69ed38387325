// Public exports of gatherings.
export { gatheringsRegistry } from './gatherings.registry.ts';
export * from './gathering.events.ts';
export * from './gathering.ts';
export * from './gatherings.queries.ts';
export * from './gatherings.view.ts';
export type { MaterialReport, MaterialTotal } from './material-report.ts';
export { gatheringRejections } from './rejections.ts';
