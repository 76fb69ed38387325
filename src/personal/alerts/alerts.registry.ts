// What worker threads need for push messages and webhooks.
import type { Registered } from '#runtime';
import { alertEvents } from './alert.ts';
import { alertingProcess } from './alerts.process.ts';
import { alertsView } from './alerts.view.ts';
import { subscriptionEvents } from './subscription.ts';

export const alertsRegistry: Registered = {
  events: [subscriptionEvents, alertEvents],
  views: [alertsView],
  processes: [alertingProcess],
  inquiries: [],
};
