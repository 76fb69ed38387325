// Finds who is still waiting for an alert. It runs again for each round, so that nobody gets a duplicate or needless
// alert.
import { hash } from 'node:crypto';
import { msOf } from '#kernel';
import { isPassedOn, reminderSenderOf, type AddressedNotice } from '../../notices/index.ts';
import type { AlertOwed, AlertProgress, Delivery, Failure } from '../alert.ts';
import { pushDevicesOf } from '../alerts.queries.ts';
import type { AlertTables, Device } from '../alerts.view.ts';
import type { WebhookTarget } from '../webhook-option/index.ts';

interface Waiting extends Pick<Delivery, 'receiver'> {
  /** True if an earlier round recorded this receiver as unavailable. */
  readonly wasTried: boolean;
}

interface WaitingWebhook extends Waiting {
  readonly webhook: WebhookTarget;
}

export interface WaitingPerson extends Waiting {
  readonly person: string;
  /** Absent for a person who should get the alarm but has no device. */
  readonly device?: Device;
}

export type Receiver = WaitingWebhook | WaitingPerson;

/** How many rows to read before yielding to the event loop. */
const STEP = 200;

const ifWaiting = <T>(to: T, before: { readonly cause?: Failure | null } | undefined) =>
  !before || before.cause === 'Unavailable' ? [{ ...to, wasTried: before !== undefined }] : [];

export function findWaitingWebhooks(
  owed: AlertOwed,
  { ends, isOnlyForSirens }: AddressedNotice,
  progress: AlertProgress,
  webhooks: readonly WebhookTarget[],
): WaitingWebhook[] {
  // A reminder that somebody sends is only for those who have not voted, and a chat has other readers too.
  if (reminderSenderOf(owed) !== undefined) return [];
  const isWantedBy = ({ topics, takesEndings, ringsOnce }: WebhookTarget): boolean =>
    (ringsOnce ? !isPassedOn(owed) : !isOnlyForSirens) &&
    topics.some((topic) => (ends ? takesEndings && ends.some((ended) => ended.kind === topic) : topic === owed.kind));
  return webhooks.filter(isWantedBy).flatMap((webhook) => {
    const receiver = hash('sha256', `${webhook.secret ?? ''} ${webhook.url}`).slice(0, 16);
    return ifWaiting({ receiver, webhook }, progress.webhooks[receiver]);
  });
}

/** Run this generator with `runInSteps`. */
export function* findWaitingPeople(
  { alert, kind, since }: AlertOwed,
  { persons, concerns = () => true }: AddressedNotice,
  { hasTriedPeople }: AlertProgress,
  tables: AlertTables,
): Generator<undefined, readonly WaitingPerson[]> {
  const waiting: WaitingPerson[] = [];
  const addIfWaiting = (to: Omit<WaitingPerson, 'wasTried'>) =>
    waiting.push(...ifWaiting(to, tables.delivery.get(`${alert}/${to.receiver}`)));
  let read = 0;
  for (const { key: person } of persons?.map((key) => ({ key })) ?? tables.subscriber.scan()) {
    if (++read % STEP === 0) yield;
    if (!concerns(person)) continue;
    const devices = pushDevicesOf(tables, person).filter(({ at }) => msOf(at) <= msOf(since));
    for (const device of devices) addIfWaiting({ receiver: device.subscription, person, device });
    // Only for an alarm is it a failure to have no device, because somebody must then phone that person.
    if (kind === 'alarm' && devices.length === 0 && !hasTriedPeople) addIfWaiting({ receiver: person, person });
  }
  return waiting;
}
