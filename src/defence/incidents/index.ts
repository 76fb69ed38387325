import type { Registered } from '#runtime';
import { planEvents } from './alarm-plan.ts';
import { incidentEvents } from './incident.events.ts';
import { incidentsView } from './incidents.view.ts';
import { theftLinkEvents } from './theft-link.ts';

export { ALARM_PLAN_ROLES } from './alarm-plan.ts';
export { toAlarmEvent } from './alarm.decider.ts';
export {
  loadChosenScene,
  loadIncidentOfAlarm,
  loadIncidentsTogether,
  loadSceneOfIncident,
  type ChosenScene,
} from './incident.context.ts';
export * from './incident.events.ts';
export * from './incident.ts';
export * from './incidents.queries.ts';
export { incidentsView } from './incidents.view.ts';
export { isOwnAlarm } from './locating.decider.ts';
export * from './name.words.ts';
export { readPhoneNumbers } from './phone-numbers.ts';
export { incidentRejections } from './rejections.ts';
export * from './site.ts';
export * from './standing.ts';

export const incidentsRegistry: Registered = {
  events: [incidentEvents, planEvents, theftLinkEvents],
  views: [incidentsView],
};
