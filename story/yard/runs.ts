// The last week of the year: facilities, runs and yields.
import type { Script } from '../script.ts';

export function runs(_s: Script): void {}
