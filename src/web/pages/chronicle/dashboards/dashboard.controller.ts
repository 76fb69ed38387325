// The dashboard's page, for any period and as of any moment.
import { assertMembersOnly } from '#community';
import { readPickedPeriod } from '#web/kit/period-picker.tsx';
import { Controller } from '@nestjs/common';
import { NoCommunity } from '#web/pages/community/founding/no-community.tsx';
import { sumShortfalls } from '#custody';
import { withLaterEntries } from '#web/pages/custody/ledger/later.page.tsx';
import { defenceLogView } from '#defence/defence-log';
import { incidentsView } from '#defence/incidents';
import { loadOpenIncidents } from '#web/pages/defence/incidents/open-incidents.tsx';
import { describeIncidentOfReport } from '#web/pages/defence/sabotage/report.ts';
import { listCoursesUnderWay, protocolStatusView } from '#governance';
import { parsePeriod, SeeOther, type Html } from '#http';
import { dayOf, lastTwelveMonths, msOf, Rejection, type AskedPeriod, type Day, readsCommunity } from '#kernel';
import { parseChoice } from '#web/kit/query.ts';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import { Lookups } from '#web/pages/governance/voting/lookups.ts';
import { toTonnage } from '#chronicle/dashboards/tonnage.ts';
import { loadDashboardMarks } from './marks.ts';
import type { Visit } from '#web/visit.ts';
import { COMPARISONS, readComparedDashboard, type Dashboard } from '#chronicle/dashboards';
import { DashboardPage } from './dashboard.page.tsx';
import { loadDashboard, loadDashboardShortfalls, loadQuery } from './load.ts';
import { loadNotes } from './notes.ts';
import { loadPricedOrWeighed } from '#web/pages/custody/trade/in-figures.tsx';
import { renderWaitingReports } from '#web/pages/custody/breaches/lists.tsx';
import { TonnagePage } from './tonnage.page.tsx';

const WRONG_DATES = new Set(['InvalidDay', 'PeriodEndsBeforeStart', 'TooManyYears']);

const foundingDayOf = ({ community, now, say }: Visit): Day => dayOf(msOf(community?.foundedAt ?? now), say.timeZone);

/** Wrong dates are explained beside their form, above the default period. */
async function loadAskedPeriod(visit: Visit): Promise<{ dashboard: Dashboard; wrongDates: Rejection | undefined }> {
  const choices = {
    material: visit.query['material'] || undefined,
    compare: parseChoice(visit, 'compare', COMPARISONS),
  };
  const load = async (period?: AskedPeriod) =>
    readComparedDashboard((view) => visit.read(view), { ...(await loadQuery(visit, period)), ...choices });
  try {
    const period = parsePeriod(visit.query, visit.say.timeZone);
    return { dashboard: await load(period), wrongDates: undefined };
  } catch (error) {
    if (!(error instanceof Rejection) || !WRONG_DATES.has(error.name)) throw error;
    return { dashboard: await load(), wrongDates: error };
  }
}

@Controller()
export class DashboardPages {
  constructor(
    private readonly pages: Pages,
    private readonly lookups: Lookups,
  ) {}

  @Page('dashboard')
  async dashboard(@Visiting() visit: Visit): Promise<Html> {
    if (!visit.community) return this.pages.show(visit, { title: '', main: NoCommunity({ visit }) });
    const { dashboard, wrongDates } = await loadAskedPeriod(visit);
    const governance = await visit.read(protocolStatusView);
    const sold = await loadPricedOrWeighed(visit, dashboard, dashboard.material ?? undefined);
    const shortfalls = readsCommunity(visit.viewer)
      ? sumShortfalls(sold)
      : await loadDashboardShortfalls(visit, dashboard);
    const notes = await loadNotes(visit, this.lookups, governance, dashboard);
    const proposed = [...listCoursesUnderWay(governance)];
    const reported = await renderWaitingReports(
      visit,
      ({ material }, leftOn) => (dashboard.material ?? material) === material && leftOn <= dashboard.to,
    );
    const [defence, incidentTables] = await Promise.all([visit.read(defenceLogView), visit.read(incidentsView)]);
    const threats = {
      incidents: await loadOpenIncidents(visit),
      describeReport: (id: string) => describeIncidentOfReport(visit, incidentTables, defence.sabotage.require(id)),
    };
    const main = DashboardPage({
      visit,
      dashboard,
      wrongDates,
      notes,
      proposed,
      sold,
      shortfalls,
      reported,
      ...threats,
    });
    const about = { material: dashboard.material ?? undefined, changesFigures: true } as const;
    return this.pages.show(visit, {
      title: visit.words.frame.tabs.dashboard,
      status: wrongDates?.status ?? 200,
      marks: await loadDashboardMarks(visit),
      scripts: ['folds'],
      main: dashboard.custody ? await withLaterEntries(visit, about, main) : main,
    });
  }

  @Page('tonnage')
  async tonnage(@Visiting() visit: Visit): Promise<Html> {
    assertMembersOnly(visit.viewer);
    const picked = readPickedPeriod(visit);
    const tonnage = toTonnage(await loadDashboard(visit, picked.period));
    return this.pages.show(visit, {
      title: visit.words.dashboards.tonnage.title,
      status: picked.wrongDates?.status ?? 200,
      main: TonnagePage({ visit, tonnage, ...picked }),
    });
  }

  /** Quotes from before 1.1 link here. Their totals count from the founding, so the period reaches back that far. */
  @Page('totals')
  totals(@Visiting() visit: Visit): SeeOther {
    const founded = foundingDayOf(visit);
    const isOlder = founded < lastTwelveMonths(dayOf(visit.say.now, visit.say.timeZone)).from;
    return new SeeOther(visit.to(`/dashboard?via=totals${isOlder ? `&from=${founded}` : ''}`));
  }
}
