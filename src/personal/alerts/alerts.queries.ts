// Queries on alerts. They never expose an endpoint, a key or a webhook's URL.
import type { Instant } from '#kernel';
import type { Page } from '#runtime';
import type { AlertKind, Failure } from './alert.ts';
import type { AlertTables, Device } from './alerts.view.ts';

export const pushDevicesOf = ({ subscriber }: AlertTables, person: string): readonly Device[] =>
  subscriber.get(person)?.devices ?? [];

export interface Reach {
  readonly people: number;
  readonly webhooks: number;
}

/** Counts the people and webhooks that accepted an alert about an incident, a call for help or a proposal. */
export const countAlertReach = ({ reached }: AlertTables, subject: string): Reach => ({
  people: reached.count({ subject, isPerson: true }),
  webhooks: reached.count({ subject, isPerson: false }),
});

export interface Undelivered {
  readonly kind: AlertKind;
  readonly subject: string;
  readonly title: string;
  readonly person: string | null;
  readonly webhook: number | null;
  readonly cause: Failure;
  readonly status: number | null;
  readonly at: Instant;
}

/**
 * Lists undelivered alerts, newest first. The recipient is named only for alarms, so that somebody can phone them
 * instead.
 */
export function listUndeliveredAlerts(
  { delivery }: AlertTables,
  { subject: about, ...page }: { readonly subject?: string; readonly after?: string; readonly limit?: number },
): Page<Undelivered> {
  const where = about === undefined ? { isDelivered: false } : { subject: about, isDelivered: false };
  const found = delivery.list({ ...page, where, order: 'newest' });
  const rows = found.rows.flatMap(({ kind, subject, title, person, webhook, cause, status, at }) =>
    cause === null
      ? []
      : { kind, subject, title, person: kind === 'alarm' ? person : null, webhook, cause, status, at },
  );
  return { ...found, rows };
}
