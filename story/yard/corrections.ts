// The last week of the year: correcting entries.
import type { Script } from '../script.ts';

export function corrections(_s: Script): void {}
