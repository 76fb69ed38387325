// The pages and Today tasks for alarms and incidents.
import { incidentsView, listIncidents } from '../index.ts';
import type { FeaturePages } from '#web/feature-pages.ts';
import { AlarmPages } from './alarm.controller.ts';
import { closureForm, emergencyNumberForm, falseAlarmForm, planForm } from './incident.forms.ts';
import { IncidentPages } from './incidents.controller.ts';
import { incidentTitle } from './subject.ts';

export const incidentsPages: FeaturePages = {
  routes: [AlarmPages, IncidentPages, closureForm, falseAlarmForm, planForm, emergencyNumberForm],
  tasks: async (visit) =>
    listIncidents(await visit.read(incidentsView), visit.viewer, { state: 'open' }).rows.map((row) => ({
      kind: 'incidents',
      urgency: 'alarm',
      title: incidentTitle(visit, row),
      action: visit.words.incidents.see,
      href: visit.to(`/incidents/${row.key}`),
    })),
};
