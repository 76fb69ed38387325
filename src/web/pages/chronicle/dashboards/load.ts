// Reads the dashboard's figures for a page.
import { clearanceOf } from '#defence/defence-log';
import { loadShortfalls } from '#web/pages/custody/trade/in-figures.tsx';
import { dayOf, type AskedPeriod, type Quantity } from '#kernel';
import type { Visit } from '#web/visit.ts';
import {
  closePeriod,
  readDashboard,
  showsLosses,
  findTimeSoFar,
  readBeginning,
  type Dashboard,
  type DashboardQuery,
} from '#chronicle/dashboards';

/** Open ends of the period are closed, as on `/series`. */
export function queryOf({ say, viewer }: Visit, period?: AskedPeriod): DashboardQuery {
  const today = dayOf(say.now, say.timeZone);
  return { period: closePeriod(period, today), today, clearance: clearanceOf(viewer) };
}

/** Like `queryOf`, but a young community is spared the empty months before its first entry. */
export async function loadQuery(visit: Visit, asked?: AskedPeriod): Promise<DashboardQuery> {
  const query = queryOf(visit, asked);
  if (asked) return query;
  const { clearance, today } = query;
  const { recordsFrom } = await readBeginning((view) => visit.read(view), clearance, today);
  return { ...query, period: findTimeSoFar({ recordsFrom, today }) ?? query.period };
}

/**
 * The figures that the visit's reader may see.
 * @throws Rejection TooManyYears
 */
export const loadDashboard = async (visit: Visit, period?: AskedPeriod): Promise<Dashboard> =>
  readDashboard((view) => visit.read(view), await loadQuery(visit, period));

/** What buyers' scales showed less in the dashboard's period. */
export const loadDashboardShortfalls = async (
  visit: Visit,
  dashboard: Dashboard,
  isBefore2 = false,
): Promise<Quantity[]> =>
  dashboard.custody && showsLosses(dashboard.custody)
    ? loadShortfalls(visit, dashboard, dashboard.material ?? undefined, isBefore2)
    : [];
