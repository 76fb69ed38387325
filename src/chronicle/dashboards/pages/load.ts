// Reads the dashboard's figures for a page.
import { loadShortfalls } from '#custody/trade/pages/in-figures.tsx';
import { dayOf, type AskedPeriod, type Quantity } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { clearanceOf, closePeriod, readDashboard, showsLosses, type Dashboard, type DashboardQuery } from '../index.ts';

/** Open ends of the period are closed, as on `/series`. */
export function queryOf({ say, viewer }: Visit, period?: AskedPeriod): DashboardQuery {
  const today = dayOf(say.now, say.timeZone);
  return { period: closePeriod(period, today), today, clearance: clearanceOf(viewer) };
}

/**
 * The figures that the visit's reader may see.
 * @throws Rejection TooManyYears
 */
export const loadDashboard = (visit: Visit, period?: AskedPeriod): Promise<Dashboard> =>
  readDashboard((view) => visit.read(view), queryOf(visit, period));

/** The part of the dashboard's losses that buyers' scales showed. */
export const loadDashboardShortfalls = async (visit: Visit, dashboard: Dashboard): Promise<Quantity[]> =>
  dashboard.custody && showsLosses(dashboard.custody)
    ? loadShortfalls(visit, dashboard, dashboard.material ?? undefined)
    : [];
