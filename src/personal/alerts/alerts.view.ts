// View of who has alerts switched on, of each alert's delivery status per receiver, and of alarms' emails.
import type { PersonErased, PersonEvent, SharingEvent, SignInEvent } from '#community';
import { instantOf, type Instant, type Recorded } from '#kernel';
import { facts, json, nullable, oneOf, temporal, view, type ReaderOf, type RowsOf } from '#runtime';
import { isEnding, type MailTransport, type NoticeEvent } from '../notices/index.ts';
import type { AlertEvent, AlertKind, Failure } from './alert.ts';
import type { Subscription, SubscriptionEvent } from './subscription.ts';

export interface Device extends Subscription {
  readonly at: Instant;
}

const tables = {
  /** Keyed by person. Only people with at least one device have a row. */
  subscriber: temporal({ devices: json<readonly Device[]>() }),
  /** Whose a relinked identity is, keyed by the identity. Its first device signs out under that id. */
  relinked: temporal({ person: 'text' }),
  /** Keyed by `<alert>/<receiver>`. */
  delivery: temporal(
    {
      kind: oneOf<AlertKind>(),
      subject: 'text',
      title: 'text',
      person: 'text?',
      webhook: 'integer?',
      isDelivered: 'boolean',
      cause: nullable(oneOf<Failure>()),
      status: 'integer?',
      at: 'instant',
    },
    [['isDelivered'], ['subject', 'isDelivered']],
  ),
  /**
   * Who has received an alert about each subject. A person or webhook has one row per subject, however many devices or
   * alerts there were. Endings do not count.
   */
  reached: temporal({ subject: 'text', isPerson: 'boolean' }, [['subject', 'isPerson']]),
  /** Each round of an alarm's emails. `emailed` is null where the log has only the count. */
  mailing: facts(
    {
      subject: 'text',
      notice: 'text',
      by: oneOf<MailTransport>(),
      sent: 'integer',
      emailed: nullable(json<readonly string[]>()),
      at: 'instant',
    },
    [['subject']],
  ),
};

export type AlertTables = ReaderOf<typeof tables>;
type Rows = RowsOf<typeof tables>;

function changeDevices({ subscriber }: Rows, person: string, change: (devices: readonly Device[]) => Device[]): void {
  const before = subscriber.current(person)?.devices ?? [];
  const devices = change(before);
  if (devices.length === before.length) return;
  if (before.length === 0) subscriber.open(person, { devices });
  else if (devices.length === 0) subscriber.close(person);
  else subscriber.change(person, { devices });
}

function keepAlertsForOwner({ data }: Exclude<SharingEvent, { type: 'PhoneSharingEnded' }>, rows: Rows): void {
  if (!data.isOwner) changeDevices(rows, data.person, (devices) => devices.filter((one) => one.signIn !== data.signIn));
}

function addDeliveries({ data, time }: Recorded<Extract<AlertEvent, { type: 'AlertSent' }>>, rows: Rows): void {
  const { alert, kind, subject, title, deliveries } = data;
  for (const { receiver, person = null, webhook = null, cause = null, status = null } of deliveries) {
    const key = `${alert}/${receiver}`;
    const outcome = { isDelivered: cause === null, cause, status, at: instantOf(time) };
    const before = rows.delivery.current(key);
    if (!before) rows.delivery.open(key, { kind, subject, title, person, webhook, ...outcome });
    else if (!before.isDelivered) rows.delivery.change(key, outcome);
    const whom = `${subject}/${person ?? receiver}`;
    if (outcome.isDelivered && !isEnding(kind) && !rows.reached.current(whom))
      rows.reached.open(whom, { subject, isPerson: person !== null });
  }
}

export const alertsView = view<
  AlertEvent | NoticeEvent | PersonErased | PersonEvent | SharingEvent | SignInEvent | SubscriptionEvent
>()({
  name: 'alerts',
  version: 4,
  tables,
  project: {
    PushSwitchedOn: ({ data: { person, ...device }, time }, rows) =>
      changeDevices(rows, person, (devices) => [...devices, { ...device, at: instantOf(time) }]),
    PushSwitchedOff: ({ data: { person, subscription } }, rows) =>
      changeDevices(rows, person, (devices) => devices.filter((one) => one.subscription !== subscription)),
    // Signing a browser out also ends its push subscription, so that a lost or borrowed phone stops showing alarms.
    SignedOut: ({ data: { person, signIn } }, rows) =>
      changeDevices(rows, rows.relinked.current(person)?.person ?? person, (devices) =>
        devices.filter((one) => one.signIn !== signIn),
      ),
    PhoneShared: keepAlertsForOwner,
    PhoneOwnerChanged: keepAlertsForOwner,
    IdentityReplaced({ data: { person, identity } }, rows) {
      changeDevices(rows, person, () => []);
      if (!rows.relinked.current(identity)) rows.relinked.open(identity, { person });
    },
    PersonErased: ({ data: { person } }, rows) => changeDevices(rows, person, () => []),
    AlertSent: addDeliveries,
    NoticesSent({ data: { kind, subject, notice, by, sent, emailed = null }, time }, { mailing }) {
      if (kind === 'alarm' && sent > 0) mailing.add({ subject, notice, by, sent, emailed, at: instantOf(time) });
    },
  },
});
