// Moments that the first page leads back to: when the community came into force, what it put in force, barriers, sabotage.
import { maySee } from '#kernel';
import type { DefenceTables } from '#defence/defence-log';
import type { GovernanceTables } from '#governance';
import type { Mark } from '#web/pages.ts';
import type { Visit } from '#web/visit.ts';

/** More than these find no room on the core. */
const MAX_ROWS = 12;

export function marksOf(
  visit: Pick<Visit, 'viewer' | 'words' | 'name'>,
  { milestone }: Pick<GovernanceTables, 'milestone'>,
  defence?: DefenceTables,
): readonly Mark[] {
  const listed = (['protocol-enacted', 'barrier-raised'] as const).flatMap(
    (what) => milestone.list({ where: { what }, order: 'newest', limit: MAX_ROWS }).rows,
  );
  const decided = listed.map(({ since, title, at }): Mark => ({ at: since, title, time: at }));
  if (!defence || !maySee(visit.viewer, ['community'])) return decided;
  const reports = defence.sabotage
    .list({ order: 'newest', limit: MAX_ROWS })
    .rows.filter(({ outcome }) => outcome !== 'false-alarm');
  return [
    ...decided,
    ...reports.map(({ since, reportedAt, confirmedAt }): Mark => ({
      at: since,
      title: visit.words.today.sabotage,
      time: confirmedAt ?? reportedAt,
    })),
  ];
}
