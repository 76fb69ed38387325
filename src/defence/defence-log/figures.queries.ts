// Counts refusals and sabotage reports in periods. Does no access control.
import type { Period } from '#kernel';
import { countEntries, countEntriesBySteps, countGroups, listEntries, type GroupCount } from '../day-counts/index.ts';
import { findCountedReport, type SabotageRow } from '../sabotage/sabotage.queries.ts';
import type { DefenceTables } from './defence-log.queries.ts';

export interface RefusalCount {
  /**
   * The outside party that asked, or that the offer was meant for. It is '' for an offer to anybody else, so it is never
   * a person's id.
   */
  readonly party: string;
  readonly material: string;
  /** The protocols' codes and the barriers' ids. One refusal can have several. */
  readonly rules: readonly string[];
  readonly count: number;
}

function toRefusalCount({
  group: { party = '', isOutside, material = '', rules = [] },
  count,
}: GroupCount): RefusalCount {
  return { party: isOutside ? party : '', material, rules, count };
}

/**
 * Each step's siphon attempts: outside parties' own requests and acceptances that a protocol or a barrier refused. A
 * clause can also name one of our facilities. Its refusals are recorded in the same way, but are left out here.
 * @param steps periods that follow each other without a gap
 */
export const countSiphonAttempts = (defence: DefenceTables, steps: readonly Period[]): RefusalCount[][] =>
  countGroups(defence, 'attempt', steps).map((all) => all.filter(({ group }) => group.isOutside).map(toRefusalCount));

/** The period's siphon attempts whose party won a dispute about them. */
export const countUpheldAttempts = (defence: DefenceTables, period: Period): RefusalCount[] =>
  countGroups(defence, 'upheld', [period]).flat().map(toRefusalCount);

/** Each step's offers of our own that a protocol or a barrier refused. */
export const countBlockedOffers = (defence: DefenceTables, steps: readonly Period[]): RefusalCount[][] =>
  countGroups(defence, 'offer', steps).map((all) => all.map(toRefusalCount));

/** All siphon attempts so far, by protocol code or barrier id. */
export function countRefusalsByRule({ attempts, outsider }: DefenceTables): ReadonlyMap<string, number> {
  const sums = new Map<string, number>();
  for (const { key, under } of attempts.scan()) {
    if (!outsider.get(key)) continue;
    for (const [rule, count] of Object.entries(under)) sums.set(rule, (sums.get(rule) ?? 0) + count);
  }
  return sums;
}

/**
 * A report counts on the day on which the sabotage happened, or else on which it was made. It still counts if its
 * words were withdrawn, but not after an accident or a false alarm.
 */
export const countSabotageReports = (defence: DefenceTables, steps: readonly Period[]): number[] =>
  countEntriesBySteps(defence, 'sabotage', steps);

/** The period's latest reports, newest first. Their statements are still encrypted. */
export const listSabotageReportsIn = (defence: DefenceTables, period: Period, limit: number): readonly SabotageRow[] =>
  listEntries(defence, { kind: 'sabotage', period, includes: () => true }, { limit }, (id, position) => {
    const report = findCountedReport(defence, id, position);
    return report?.isSuspected ? report : undefined;
  }).rows;

/** The offers that were blocked between two states of the log, and that count as refusals in the later one. */
export function countOffersBlockedSince(before: DefenceTables, after: DefenceTables): number {
  const reported = [...after.reportedOffer.scan()].filter(({ key }) => !before.deniedOffer.get(key));
  const countAll = (defence: DefenceTables) =>
    countEntries(defence, { kind: 'offer', period: undefined, includes: () => true }) + defence.reportedOffer.count();
  return countAll(after) - countAll(before) - reported.length;
}
