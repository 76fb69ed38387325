// Prepares a sabotage report for its page, and works out whether the viewer can corroborate it.
import type { DefenceTables, EvidenceRow, SabotageReport } from '../../defence-log/index.ts';
import type { Visit } from '#web/visit.ts';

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
