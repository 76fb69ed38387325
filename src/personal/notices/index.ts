import type { Registered } from '#runtime';
import { noticeEvents, postEvents } from './notice.ts';
import { noticesProcess } from './notices.process.ts';
import { noticesView } from './notices.view.ts';

export type * from './addressed-notice.ts';
export * from './addressing.ts';
export * from './alarm-reach.ts';
export {
  addressAlarm,
  addressCallForHelp,
  addressEnding,
  describeAlarm,
  findAlarmRecipients,
  isEscalated,
  type CalloutTables,
} from './callouts.ts';
export * from './letters.ts';
export { addressLoanReminder, remindOfExtendedLoan, remindOfLoan } from './loan-reminders.ts';
export * from './mailboxes.ts';
export { findMovedAlarm } from './moved-alarms.ts';
export * from './notice-mailer.ts';
export * from './notice.ts';
export * from './notices.process.ts';
export * from './notices.queries.ts';
export * from './notices.view.ts';
export { recipientAddressOf } from './recipients.ts';
export * from './reminder-notice.ts';
export * from './requested-letters.ts';
export * from './unsubscribing.ts';

export const noticesRegistry: Registered = {
  events: [noticeEvents, postEvents],
  views: [noticesView],
  processes: [noticesProcess],
};
