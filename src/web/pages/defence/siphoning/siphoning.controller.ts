// A page for each outside party, and the list of attempts that members reported.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { notFound, SeeOther, type Html } from '#http';
import { requestedPeriod } from '../day-counts/period.tsx';
import { defenceLogView, listRefusedRequests } from '#defence/defence-log';
import { renderKeptSoFar } from '../defence-log/kept.tsx';
import {
  countVisibleReports,
  findGroup,
  listLatestHandovers,
  listReportedAttempts,
  siphoningView,
  summariseGroup,
  withPatternEntries,
} from '#defence/siphoning';
import { Trends } from '#defence/siphoning/trends.service.ts';
import { Pages } from '#web/pages.ts';
import { Histories } from '#web/pages/history/record/histories.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { loadSummaryNames } from './summary-names.ts';
import { PartySummaryPage } from './party.page.tsx';
import { ReportedAttemptsPage } from './reports.page.tsx';

const LATEST = 3;
const ROWS = 12;

@Controller()
export class SiphoningPages {
  constructor(
    private readonly pages: Pages,
    private readonly trends: Trends,
    private readonly histories: Histories,
  ) {}

  @Page('defence/parties/:party')
  async party(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { viewer, people } = visit;
    if (viewer.parties.length === 0) assertMembersOnly(viewer);
    const id = visit.params['party'] ?? '';
    // Only outside parties have a summary page. Our own facilities can be refused material too, so redirect those to
    // their ordinary page.
    if (people.party.get(id)?.kind === 'facility') return new SeeOther(visit.to(`/parties/${id}`));
    const tables = await visit.read(siphoningView);
    const defence = await visit.read(defenceLogView);
    const group = findGroup(tables, people, viewer, id) ?? notFound('party', id);
    const trendOf = await this.trends.monthlyRefusals(visit.position, visit.say.now);
    const summary = { ...summariseGroup(tables, viewer, group), trend: trendOf(group) };
    const reports = group
      .flatMap((party) => listReportedAttempts(tables, viewer, visit, { party, limit: LATEST }).rows)
      .toSorted((a, b) => b.since - a.since);
    return this.pages.show(visit, {
      title: visit.name(summary.party),
      tab: 'attempts',
      replay: await this.histories.loadReplayControls(visit, summary.party),
      main: PartySummaryPage({
        visit,
        summary,
        kept: group.flatMap((party) => renderKeptSoFar(visit, defence, party) ?? []),
        refusals: group.flatMap((party) => listRefusedRequests(defence, viewer, { party }).rows),
        names: await loadSummaryNames(visit),
        patterns: summary.patterns.map((pattern) => withPatternEntries(tables, pattern)),
        handovers: listLatestHandovers(tables, group, LATEST),
        reports: { rows: reports.slice(0, LATEST) },
      }),
    });
  }

  @Page('reported-attempts')
  async reports(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, query } = visit;
    assertMembersOnly(viewer);
    const tables = await visit.read(siphoningView);
    const period = requestedPeriod(visit);
    const page = listReportedAttempts(tables, viewer, visit, {
      period,
      after: query['cursor'] || undefined,
      limit: ROWS,
    });
    const count = countVisibleReports(tables, viewer, { period });
    return this.pages.show(visit, {
      title: visit.words.siphoning.reports.title,
      main: ReportedAttemptsPage({ visit, page, period, count, names: await loadSummaryNames(visit) }),
    });
  }
}
