// The last week of the year: packing lots.
import type { Script } from '../script.ts';

export function containers(_s: Script): void {}
