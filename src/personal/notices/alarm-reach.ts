// Whether an alarm can reach a person: on a phone that has alerts switched on, or by email.
import type { NoticesTables } from './notices.queries.ts';

export interface ReachTables {
  readonly notices: NoticesTables;
  /** The part of the alerts view that has a row for each person with a device. */
  readonly alerts: { readonly subscriber: { getAt(person: string, position: number): object | undefined } };
}

/** @param position asks about an earlier moment, such as that of an alarm */
export function canReachByAlarm({ notices, alerts }: ReachTables, person: string, position = Infinity): boolean {
  const contact = notices.contact.getAt(person, position);
  const takesEmails = contact?.state === 'in-use' && !contact.off.includes('alarm');
  return takesEmails || alerts.subscriber.getAt(person, position) !== undefined;
}
