import type { Registered } from '#runtime';
import { enactmentProcesses } from './enactment.process.ts';

export const enactmentRegistry: Registered = { processes: [...enactmentProcesses] };
