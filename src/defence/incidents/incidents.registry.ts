// Registers the events and the view of incidents, for worker threads.
import type { Registered } from '#runtime';
import { incidentEvents } from './incident.events.ts';
import { incidentsView } from './incidents.view.ts';
import { planEvents } from './alarm-plan.ts';

export const incidentsRegistry: Registered = {
  events: [incidentEvents, planEvents],
  views: [incidentsView],
  processes: [],
  inquiries: [],
};
