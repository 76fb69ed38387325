// Counts refusals and sabotage reports in periods. Does no access control.
import type { Period } from '#kernel';
import type { DefenceTables } from './defence-log.queries.ts';

export interface RefusalCount {
  /** The outside party that asked, or that the offer was meant for. */
  readonly party: string;
  readonly material: string;
  /** The protocols' codes and the barriers' ids. One refusal can have several. */
  readonly rules: readonly string[];
  readonly count: number;
}

/**
 * Each step's siphon attempts: outside parties' own requests and acceptances that a protocol or a barrier refused.
 * @param steps periods that follow each other without a gap
 */
export function countSiphonAttempts(_defence: DefenceTables, steps: readonly Period[]): RefusalCount[][] {
  return steps.map(() => []);
}

/** Each step's offers of our own that a protocol or a barrier refused. */
export function countBlockedOffers(_defence: DefenceTables, steps: readonly Period[]): RefusalCount[][] {
  return steps.map(() => []);
}

export function countSabotageReports(_defence: DefenceTables, steps: readonly Period[]): number[] {
  return steps.map(() => 0);
}
