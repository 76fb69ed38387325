// The last week of the year: taking loads in.
import type { Script } from '../script.ts';

export function intake(_s: Script): void {}
