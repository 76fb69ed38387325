// The last week of the year: tracing and adding up.
import type { Script } from '../script.ts';

export function ledger(_s: Script): void {}
