// Public exports of the alerts module: push messages and webhooks.
export type { Failure } from './alert.ts';
export { alertingProcess } from './alerts.process.ts';
export * from './alerts.queries.ts';
export { alertsRegistry } from './alerts.registry.ts';
export { alertsView, type AlertTables } from './alerts.view.ts';
