import type { Registered } from '#runtime';
import { enactmentProcesses } from './enactment.process.ts';

export * from './contest.ts';
export * from './enact-measure.ts';
export * from './enactment.process.ts';
export * from './orders.ts';

export const enactmentRegistry: Registered = { processes: [...enactmentProcesses] };
