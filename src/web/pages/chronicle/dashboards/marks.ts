// Moments that the dashboard leads back to: what the community put in force, and sabotage.
import { defenceLogView } from '#defence/defence-log';
import { loadRuleMarks, MAX_MARKS } from '#web/pages/governance/proposals/marks.ts';
import { maySee } from '#kernel';
import type { Mark } from '#web/pages.ts';
import type { Visit } from '#web/visit.ts';

export async function loadDashboardMarks(visit: Visit): Promise<readonly Mark[]> {
  const decided = await loadRuleMarks(visit);
  if (!visit.isPast || !maySee(visit.viewer, ['community'])) return decided;
  const reports = (await visit.readPresent(defenceLogView)).sabotage.list({
    where: { isSuspected: true },
    order: 'newest',
    limit: MAX_MARKS,
  }).rows;
  return [
    ...decided,
    ...reports.map(({ since, reportedAt, confirmedAt }): Mark => ({
      at: since,
      title: visit.words.today.sabotage,
      time: confirmedAt ?? reportedAt,
    })),
  ];
}
