// The last week of the year: counting stock.
import type { Script } from '../script.ts';

export function counts(_s: Script): void {}
