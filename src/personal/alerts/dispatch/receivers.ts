// Finds who is still waiting for an alert. It runs again for each round, so that nobody gets a duplicate or needless
// alert.
import { hash } from 'node:crypto';
import { msOf } from '#kernel';
import { isPassedOn, reminderSenderOf, type AddressedNotice } from '../../notices/index.ts';
import type { AlertOwed, Delivery } from '../alert.ts';
import { pushDevicesOf } from '../alerts.queries.ts';
import type { AlertTables, Device } from '../alerts.view.ts';
import type { WebhookTarget } from '../webhook-option/index.ts';

export type Receiver = Pick<Delivery, 'receiver'> & {
  /** True if an earlier round recorded this receiver as unavailable. */
  readonly wasTried: boolean;
} & (
    | { readonly webhook: WebhookTarget }
    /** `device` is absent for a person who should get the alarm but has no device. */
    | { readonly person: string; readonly device?: Device }
  );

/** How many rows to read before yielding to the event loop. */
const STEP = 200;

/** Lists webhooks first, then people. Run this generator with `runInSteps`. */
export function* findWaitingReceivers(
  owed: AlertOwed,
  { persons, concerns = () => true, ends }: AddressedNotice,
  tables: AlertTables,
  webhooks: readonly WebhookTarget[],
): Generator<undefined, readonly Receiver[]> {
  const { alert, kind, since, round } = owed;
  const waiting: Receiver[] = [];
  const addIfWaiting = (
    receiver: string,
    to: { webhook: WebhookTarget } | { person: string; device?: Device },
  ): void => {
    const before = tables.delivery.get(`${alert}/${receiver}`);
    if (!before || before.cause === 'Unavailable') waiting.push({ receiver, wasTried: before !== undefined, ...to });
  };
  const isWantedBy = ({ topics, takesEndings, ringsOnce }: WebhookTarget): boolean =>
    !(ringsOnce && isPassedOn(owed)) &&
    topics.some((topic) => (ends ? takesEndings && ends.some((ended) => ended.kind === topic) : topic === kind));
  // A reminder that somebody sends is only for those who have not voted, and a chat has other readers too.
  for (const webhook of reminderSenderOf(owed) === undefined ? webhooks : [])
    if (isWantedBy(webhook))
      addIfWaiting(hash('sha256', `${webhook.secret ?? ''} ${webhook.url}`).slice(0, 16), { webhook });
  let read = 0;
  for (const { key: person } of persons?.map((key) => ({ key })) ?? tables.subscriber.scan()) {
    if (++read % STEP === 0) yield;
    if (!concerns(person)) continue;
    const devices = pushDevicesOf(tables, person).filter(({ at }) => msOf(at) <= msOf(since));
    for (const device of devices) addIfWaiting(device.subscription, { person, device });
    // Only for an alarm is it a failure to have no device, because somebody must then phone that person.
    if (kind === 'alarm' && devices.length === 0 && round === 1) addIfWaiting(person, { person });
  }
  return waiting;
}
