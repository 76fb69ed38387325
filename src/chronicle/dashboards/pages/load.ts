// Reads the dashboard's figures for a page.
import type { Period } from '#kernel';
import type { Visit } from '#web/visit.ts';
import type { Dashboard } from '../index.ts';

/** The figures that the visit's reader may see. */
export async function loadDashboard(_visit: Visit, _period: Period): Promise<Dashboard> {
  throw new Error('lands shortly');
}
