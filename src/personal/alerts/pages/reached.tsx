// Shows how many people and webhooks the alerts about an open incident have reached. Only confirmed deliveries count.
import { listUndeliveredAlerts, type AlertTables } from '../index.ts';
import type { Visit } from '#web/visit.ts';

interface Props {
  readonly visit: Visit;
  readonly alerts: AlertTables;
  /** The ids of an incident and its parts. */
  readonly subjects: readonly string[];
}

/** Somebody who was alerted to several of the subjects counts once. */
function countReached({ alerts, subjects }: Props, isPerson: boolean): number {
  const receivers = subjects.flatMap((subject) =>
    [...alerts.reached.scan({ subject, isPerson })].map(({ key }) => key.slice(subject.length)),
  );
  return new Set(receivers).size;
}

export function AlertReach(props: Props) {
  const { visit, alerts, subjects } = props;
  const { reached: words } = visit.words.alerts;
  const people = countReached(props, true);
  const webhooks = countReached(props, false);
  const missed = subjects.filter((subject) => listUndeliveredAlerts(alerts, { subject, limit: 1 }).rows.length > 0);
  return (
    <p>
      {people > 0 ? words.people({ count: people }) : <b>{words.nobodyYet}</b>}{' '}
      {webhooks > 0 && `${words.webhooks({ count: webhooks })} `}
      {missed.length > 0 && (
        <a href={visit.to(missed.length > 1 ? '/alerts' : `/alerts?subject=${missed[0]}`)}>{words.missed}</a>
      )}
    </p>
  );
}
