// Handing over loads, as pages need it.
export { tolerancePercent, weighedIn } from './arrival.ts';
export { ExplainDifference } from './difference.commands.ts';
export type { DifferenceState } from './difference.ts';
