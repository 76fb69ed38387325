// Reads the dashboard's figures for a page.
import { dayOf, type AskedPeriod } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { clearanceOf, closePeriod, readDashboard, type Dashboard, type DashboardQuery } from '../index.ts';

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
