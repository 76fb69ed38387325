// Prepares a sabotage report for its page, and works out whether the viewer can corroborate it.
import type { DefenceTables, EvidenceRow, SabotageReport, SabotageRow } from '../../defence-log/index.ts';
import type { Visit } from '#web/visit.ts';

/** The name of the facility or place that a report is about. */
export const sabotageSiteName = (
  visit: Pick<Visit, 'name'>,
  { facility, location }: Pick<SabotageRow, 'facility' | 'location'>,
): string => location ?? visit.name(facility ?? '');

export type ReportEnding = 'falseAlarm' | 'confirmed' | 'unconfirmed';

/** Undefined while the report waits for witnesses. A false alarm overrides a confirmation. */
export function findReportEnding(report: Pick<SabotageRow, 'outcome' | 'state'>): ReportEnding | undefined {
  if (report.outcome === 'false-alarm') return 'falseAlarm';
  if (report.state === 'confirmed') return 'confirmed';
  return report.outcome === null ? undefined : 'unconfirmed';
}

/**
 * Why the viewer cannot corroborate a report:
 * - `reporter`: they made the report
 * - `witness`: they have already corroborated it
 * - `confirmed`: it is already confirmed
 * - `stranger`: they are not a member
 * - `past`: they are viewing a past moment
 */
export type CorroborationObstacle = 'reporter' | 'witness' | 'confirmed' | 'stranger' | 'past';

export function whyCannotCorroborate(
  { viewer, isPast }: Pick<Visit, 'viewer' | 'isPast'>,
  report: SabotageReport,
  hasCorroborated: boolean,
): CorroborationObstacle | undefined {
  if (isPast) return 'past';
  if (!viewer.member) return 'stranger';
  if (report.reporter === viewer.person) return 'reporter';
  if (hasCorroborated) return 'witness';
  return report.state === 'confirmed' ? 'confirmed' : undefined;
}

/** The report's evidence files, in the order that it lists them. */
export const listReportEvidence = (
  { evidence }: Pick<DefenceTables, 'evidence'>,
  { evidence: hashes }: SabotageReport,
): readonly EvidenceRow[] => (hashes as readonly string[]).flatMap((hash) => evidence.get(hash) ?? []);
