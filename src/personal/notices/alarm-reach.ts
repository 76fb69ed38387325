// Whether an alarm can reach a person: on a phone that has alerts switched on, or by email.
import type { Instant } from '#kernel';
import type { NoticesTables } from './notices.queries.ts';

interface Subscriber {
  readonly devices: readonly { readonly at: Instant }[];
}

export interface ReachTables {
  readonly notices: NoticesTables;
  /** False if emails are only written to files, or the mail server is out. */
  readonly mailWorks: boolean;
  /** The part of the alerts view that has each person's devices. */
  readonly alerts: { readonly subscriber: { getAt(person: string, position: number): Subscriber | undefined } };
}

/**
 * @param raisedAt a phone or an address that was added after the alarm does not get it, and so does not count
 * @param position asks how it was at an earlier log position
 */
export function canReachByAlarm(
  { notices, alerts, mailWorks }: ReachTables,
  person: string,
  raisedAt: Instant,
  position = Infinity,
): boolean {
  const contact = notices.contact.getAt(person, position);
  const mailedSince = contact?.state === 'in-use' && !contact.off.includes('alarm') ? contact.confirmedAt : null;
  const devices = alerts.subscriber.getAt(person, position)?.devices ?? [];
  return (mailWorks && mailedSince !== null && mailedSince <= raisedAt) || devices.some(({ at }) => at <= raisedAt);
}
