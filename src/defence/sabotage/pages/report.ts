// A report of sabotage as a page tells it, and whether its reader could corroborate it.
import type { DefenceTables, EvidenceRow, SabotageReport } from '../../defence-log/index.ts';
import type { Visit } from '#web/visit.ts';

/** Why there is no form: the reader has reported it, has corroborated it, is no member, or it is confirmed; `past`: an earlier moment is read. */
export type NoWitness = 'reporter' | 'witness' | 'confirmed' | 'stranger' | 'past';

export function witnessOf(
  { viewer, isPast }: Pick<Visit, 'viewer' | 'isPast'>,
  report: SabotageReport,
  hasCorroborated: boolean,
): NoWitness | undefined {
  if (isPast) return 'past';
  if (!viewer.member) return 'stranger';
  if (report.reporter === viewer.person) return 'reporter';
  if (hasCorroborated) return 'witness';
  return report.state === 'confirmed' ? 'confirmed' : undefined;
}

/** Files as they are on record, in the report's order. */
export const evidenceOf = (
  { evidence }: Pick<DefenceTables, 'evidence'>,
  { evidence: hashes }: SabotageReport,
): readonly EvidenceRow[] => (hashes as readonly string[]).flatMap((hash) => evidence.get(hash) ?? []);
