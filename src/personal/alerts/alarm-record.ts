// Who was alerted to an incident, how and when, and whom nothing reached.
import type { Instant } from '#kernel';
import type { MailTransport } from '../notices/index.ts';
import type { AlertTables } from './alerts.view.ts';

interface Alerting {
  /** `noPush` replaces `nothing` if emails were sent to people whom the log does not name. */
  readonly how: 'push' | MailTransport | 'nothing' | 'noPush';
  readonly at: Instant;
  /** The log position, which orders entries of the same time. */
  readonly since: number;
  readonly persons: readonly string[];
  /** How many more people there were, whom the log does not name. */
  readonly unnamed: number;
}

/** `alarm` is the id of an alert or a notice. */
type Sending = Alerting & { readonly alarm: string };

const listPushes = ({ delivery }: AlertTables, subject: string, isDelivered: boolean): Sending[] =>
  [...delivery.scan({ subject, isDelivered })].flatMap(({ key, kind, person, at, since }) =>
    kind === 'alarm' && person !== null
      ? { alarm: key.slice(0, key.indexOf('/')), how: 'push', at, since, persons: [person], unnamed: 0 }
      : [],
  );

const listMailings = ({ mailing }: AlertTables, subject: string): Sending[] =>
  Array.from(mailing.scan({ subject }), ({ notice, by, at, since, emailed, sent }) => {
    return { alarm: notice, how: by, at, since, persons: emailed ?? [], unnamed: emailed ? 0 : sent };
  });

/** An alarm goes out in batches. Those of one minute are one entry. */
function joinBatches(sendings: readonly Sending[]): Alerting[] {
  const groups = Map.groupBy(sendings, ({ alarm, how, at }) => `${alarm} ${how} ${at.slice(0, 16)}`);
  return [...groups.values()].map((batches) => ({
    ...batches.reduce((first, one) => (one.since < first.since ? one : first)),
    persons: [...new Set(batches.flatMap(({ persons }) => persons))],
    unnamed: batches.reduce((sum, { unnamed }) => sum + unnamed, 0),
  }));
}

/** @param subjects the ids of an incident and its parts */
export function listAlertings(tables: AlertTables, subjects: readonly string[]): Alerting[] {
  const sent = subjects.flatMap((subject) => [...listPushes(tables, subject, true), ...listMailings(tables, subject)]);
  // An email that was written to a file has reached nobody.
  const arrived = sent.filter(({ how }) => how !== 'file');
  const reached = new Set(arrived.flatMap(({ persons }) => persons));
  const how = arrived.some(({ unnamed }) => unnamed > 0) ? 'noPush' : 'nothing';
  const missed = subjects
    .flatMap((subject) => listPushes(tables, subject, false))
    .flatMap((push): Sending[] => (push.persons.some((person) => reached.has(person)) ? [] : [{ ...push, how }]));
  return joinBatches([...sent, ...missed]);
}
