// The last week of the year: taking in files of tickets.
import type { Script } from '../script.ts';

export function tickets(_s: Script): void {}
