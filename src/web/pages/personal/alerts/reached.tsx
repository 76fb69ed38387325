// Whom an alarm can reach, and whom the alerts about an incident have reached. Only confirmed deliveries count.
import type { VNode } from 'preact';
import { canReachByAlarm, noticesView } from '#personal/notices';
import { listAlertings } from '#personal/alerts/alarm-record.ts';
import { alertsView, listUndeliveredAlerts, type AlertTables } from '#personal/alerts';
import type { Visit } from '#web/visit.ts';
import type { Post } from '#http';

/** More people than this are counted instead of named. */
const MAX_NAMES = 20;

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

function AlertReach(props: Props) {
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

export const renderAlertReach = async (visit: Visit, subjects: readonly string[]): Promise<VNode> =>
  AlertReach({ visit, alerts: await visit.read(alertsView), subjects });

/** Says who was alerted to an incident and its parts, and how: one sentence for each time. */
export async function loadAlertings(visit: Visit, subjects: readonly string[]) {
  const { record: words } = visit.words.alerts;
  const listNames = (persons: readonly string[]) =>
    visit.say.list(persons.map((person) => visit.name(person)).toSorted((a, b) => a.localeCompare(b)));
  return listAlertings(await visit.read(alertsView), subjects).map(({ how, at, since, persons, unnamed }) => {
    const count = persons.length + unnamed;
    const isCounted = unnamed > 0 || count > MAX_NAMES;
    const names = isCounted ? words.people({ count }) : listNames(persons);
    return { at, since, what: words[how]({ names }) };
  });
}

/** Returns a test of whether an alarm can reach a person now. */
export async function loadReachTest(visit: Visit, post: Post) {
  const mailWorks = post.means !== 'file' && !post.isDown();
  const tables = { mailWorks, notices: await visit.read(noticesView), alerts: await visit.read(alertsView) };
  return (person: string): boolean => canReachByAlarm(tables, person, visit.now, visit.position);
}
