import type { Registered } from '#runtime';
import { trustProcesses } from './trust.process.ts';
import { holdingsEvents } from './trust.ts';

export * from './trust.process.ts';
export * from './trust.ts';

export const trustRegistry: Registered = { events: [holdingsEvents], processes: [...trustProcesses] };
