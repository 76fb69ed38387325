import { communityView } from '#community';
import { responseView } from '#defence/response';
import type { Registered } from '#runtime';
import { noticesView } from '../notices/index.ts';
import { alertEvents } from './alert.ts';
import { alertingProcess } from './alerts.process.ts';
import { alertsView } from './alerts.view.ts';
import { subscriptionEvents } from './subscription.ts';
export type { AlertOwed } from './alert.ts';
export { alertingProcess } from './alerts.process.ts';
export * from './alerts.queries.ts';
export { alertsView, type AlertTables } from './alerts.view.ts';

export const alertsRegistry: Registered = {
  events: [subscriptionEvents, alertEvents],
  views: [alertsView],
  processes: [alertingProcess],
};

/** The views that it takes to send an alarm to phones. */
export const ALARM_VIEWS = [communityView, noticesView, alertsView, responseView];
