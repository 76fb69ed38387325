import type { Registered } from '#runtime';
import { departureProcesses } from './undertakings.process.ts';
import { undertakingsEvents } from './undertakings.ts';

export const departureRegistry: Registered = { events: [undertakingsEvents], processes: [...departureProcesses] };
