// Public exports of incidents.
export * from './incident.events.ts';
export * from './incident.ts';
export * from './incidents.queries.ts';
export { incidentsRegistry } from './incidents.registry.ts';
export { incidentsView } from './incidents.view.ts';
export { incidentRejections } from './rejections.ts';
export { ALARM_PLAN_ROLES } from './alarm-plan.ts';
export * from './site.ts';
