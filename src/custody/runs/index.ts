// The facility, run and yield exports that pages use.
export * from './balance.commands.ts';
export * from './balance.ts';
export * from './facilities/facility.commands.ts';
export * from './facilities/facility.ts';
export * from './production.queries.ts';
export * from './production.view.ts';
export * from './recording/run.commands.ts';
export * from './recording/run.ts';
export * from './rejections.ts';
export * from './yields/yields.queries.ts';
export type { Obstacle } from './recording/correcting.ts';
export { MOST_LOTS } from '../movements/movement.ts';
