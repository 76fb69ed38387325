// One urgent task for each open incident that the reader can help with, and one for each finding that
// waits for them to agree. Stewards are also asked for a missing emergency number.
import {
  findEmergencyNumber,
  incidentsView,
  isEmergency,
  listFindingsToAgree,
  listWholeIncidents,
} from '#defence/incidents';
import type { ReadTasks } from '#web/task.ts';
import { findEmergencyNumbers } from './emergency-numbers.ts';
import { incidentTitle } from './subject.ts';

export const incidentsTasks: ReadTasks = async (visit) => {
  if (!visit.viewer.member) return [];
  const tables = await visit.read(incidentsView);
  const { help, finding } = visit.words.incidents;
  return listWholeIncidents(tables, visit.viewer, { state: 'open' }).rows.map((row) => ({
    kind: 'incidents',
    title: incidentTitle(visit, row),
    ...(isEmergency(tables, row)
      ? { urgency: 'alarm', action: help }
      : { urgency: 'normal', action: finding.whatDoYouKnow }),
    href: visit.to(`/incidents/${row.key}`),
  }));
};

export const findingTasks: ReadTasks = async (visit) => {
  if (!visit.viewer.member) return [];
  return listFindingsToAgree(await visit.read(incidentsView), visit.viewer, visit.now).map((row) => ({
    kind: 'findings',
    urgency: 'normal',
    title: incidentTitle(visit, row),
    action: visit.words.incidents.finding.doYouAgree,
    href: visit.to(`/incidents/${row.key}`),
  }));
};

export const emergencyNumberTasks: ReadTasks = async (visit) => {
  if (!visit.viewer.roles.includes('steward')) return [];
  const { ambulance } = findEmergencyNumbers(visit, findEmergencyNumber(await visit.read(incidentsView)));
  if (ambulance !== undefined) return [];
  const { incidents, today } = visit.words;
  const texts = { title: incidents.emergency.title, action: today.guide.steps.emergency.act };
  return [{ kind: 'emergency-number', urgency: 'normal', href: '/incidents/emergency-number', ...texts }];
};
