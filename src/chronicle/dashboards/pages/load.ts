// Reads the dashboard's figures for a page.
import { dayOf, type AskedPeriod } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { clearanceOf, closePeriod, readDashboard, type Dashboard } from '../index.ts';

/**
 * The figures that the visit's reader may see. Open ends of the period are closed, as on `/series`.
 * @throws Rejection TooManyYears
 */
export async function loadDashboard(visit: Visit, period?: AskedPeriod): Promise<Dashboard> {
  const today = dayOf(visit.say.now, visit.say.timeZone);
  const clearance = clearanceOf(visit.viewer);
  return readDashboard((view) => visit.read(view), { period: closePeriod(period, today), today, clearance });
}
