// Shows how many people and webhooks the alerts about an incident or a call have reached. It counts only confirmed
// deliveries.
import { countAlertReach, listUndeliveredAlerts, type AlertTables } from '../index.ts';
import type { Visit } from '#web/visit.ts';

export function AlertReach({
  visit,
  alerts,
  subject,
}: {
  readonly visit: Visit;
  readonly alerts: AlertTables;
  readonly subject: string;
}) {
  const { reached: words } = visit.words.alerts;
  const { people, webhooks } = countAlertReach(alerts, subject);
  const hasFailures = listUndeliveredAlerts(alerts, { subject, limit: 1 }).rows.length > 0;
  const nobody = alerts.ended.get(subject) ? words.nobody : <b>{words.nobodyYet}</b>;
  return (
    <p>
      {people > 0 ? words.people({ count: people }) : nobody}{' '}
      {webhooks > 0 && `${words.webhooks({ count: webhooks })} `}
      {hasFailures && <a href={visit.to(`/alerts?subject=${subject}`)}>{words.missed}</a>}
    </p>
  );
}
