// Defence's front page. Members see everything, and representatives see their own parties' records.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { type Html } from '#http';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { incidentsView } from '#defence/incidents';
import { loadOpenIncidents } from '../incidents/open-incidents.tsx';
import { sabotageSiteName } from '../sabotage/report.ts';
import { listActiveGroups, maySeeAllParties, siphoningView, summariseGroup, type Group } from '#defence/siphoning';
import { loadSummaryNames } from '../siphoning/summary-names.ts';
import { Trends } from '#defence/siphoning/trends.service.ts';
import { countRefusedRequests, defenceLogView, listSabotageReports } from '#defence/defence-log';
import { listLatestAttempts } from './lately.ts';
import { DefenceOverviewPage } from './overview.page.tsx';
import { renderLockedNotice } from '#web/pages/governance/mandates/locked-notice.tsx';
import { renderAttemptsLately } from './summary.tsx';

const MAX_SUMMARIES = 5;
const MAX_REPORTS = 3;

@Controller('defence')
export class DefenceOverviewPages {
  constructor(
    private readonly pages: Pages,
    private readonly trends: Trends,
  ) {}

  @Page('')
  async overview(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, position, say } = visit;
    if (viewer.parties.length === 0) assertMembersOnly(viewer);
    const [defence, siphoning] = await Promise.all([visit.read(defenceLogView), visit.read(siphoningView)]);
    const names = await loadSummaryNames(visit);
    const countRefusals = (group: Group): number =>
      group.reduce((sum, one) => sum + (siphoning.outsider.get(one)?.refused ?? 0), 0);
    const groups = listActiveGroups(siphoning, visit.people, viewer)
      .filter((group) => countRefusals(group) > 0)
      .toSorted((a, b) => countRefusals(b) - countRefusals(a));
    const monthsOf = await this.trends.monthlyRefusals(position, say.now);
    const reports = listSabotageReports(defence, viewer, visit, {
      limit: MAX_REPORTS,
    });
    const main = DefenceOverviewPage({
      visit,
      incidents: await loadOpenIncidents(visit),
      locked: await renderLockedNotice(visit),
      kept: maySeeAllParties(viewer) ? await renderAttemptsLately(visit) : undefined,
      refused: countRefusedRequests(defence, viewer, {}),
      summaries: {
        shown: groups
          .slice(0, MAX_SUMMARIES)
          .map((group) => ({ ...summariseGroup(siphoning, viewer, group), trend: monthsOf(group) })),
        others: groups.slice(MAX_SUMMARIES),
      },
      lately: await listLatestAttempts(visit, names),
      reports,
      incidentTables: await visit.read(incidentsView),
    });
    const marks = reports.rows.map((row) => ({
      at: row.since,
      title: sabotageSiteName(visit, row),
      time: row.reportedAt,
    }));
    return this.pages.show(visit, { title: visit.words.frame.defence, scripts: ['alarm-copy'], marks, main });
  }
}
