// The last week of the year: splitting, merging and writing off lots.
import type { Script } from '../script.ts';

export function heaps(_s: Script): void {}
