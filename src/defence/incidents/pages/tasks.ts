// One urgent task for each open incident that the reader may see.
import { incidentsView, listWholeIncidents } from '../index.ts';
import type { ReadTasks } from '#web/provide-tasks.ts';
import { incidentTitle } from './subject.ts';

export const incidentsTasks: ReadTasks = async (visit) =>
  listWholeIncidents(await visit.read(incidentsView), visit.viewer, { state: 'open' }).rows.map((row) => ({
    kind: 'incidents',
    urgency: 'alarm',
    title: incidentTitle(visit, row),
    action: visit.words.incidents.help,
    href: visit.to(`/incidents/${row.key}`),
  }));
