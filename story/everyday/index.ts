// The work of every week. It is planned once, and then happens between the story's chapters as the clock moves on.
import type { Script } from '../script.ts';
import { planHandovers } from './handovers.ts';
import { planLoads, planUse } from './loads.ts';
import { planRuns } from './runs.ts';
import { planSales, planSiphonAttempts } from './trade.ts';

export function planEveryday(s: Script): void {
  for (const plan of [planLoads, planRuns, planSales, planHandovers, planUse, planSiphonAttempts]) plan(s);
}
