// The last week of the year: handing over loads.
import type { Script } from '../script.ts';

export function handovers(_s: Script): void {}
