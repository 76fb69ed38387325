import type { Registered } from '#runtime';
import { alertEvents } from './alert.ts';
import { alertingProcess } from './alerts.process.ts';
import { alertsView } from './alerts.view.ts';
import { subscriptionEvents } from './subscription.ts';
export { alertingProcess } from './alerts.process.ts';
export * from './alerts.queries.ts';
export { alertsView, type AlertTables } from './alerts.view.ts';

export const alertsRegistry: Registered = {
  events: [subscriptionEvents, alertEvents],
  views: [alertsView],
  processes: [alertingProcess],
};
