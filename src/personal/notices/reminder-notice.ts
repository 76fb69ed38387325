// A reminder that a steward or the proposer sends. It is a `vote-closes` notice, so it has the same text, and people
// turn both off with one setting.
import type { ReminderEvent } from '#governance';
import { instantOf, type Instant, type Recorded } from '#kernel';
import type { PendingNotice, Scheduled } from './notice.ts';

export const reminderNotice = (proposal: string, by: string, since: Instant) =>
  ({ kind: 'vote-closes', subject: proposal, since, facts: { remindedBy: by } }) satisfies PendingNotice;

/** Who sent a reminder. Undefined for every other notice. */
export const reminderSenderOf = ({ facts }: PendingNotice): string | undefined => facts?.['remindedBy'];

/** It differs from the automatic notice's key, so that sending one does not discharge the other. */
export const reminderNoticeKey = (proposal: string): string => `reminder.${proposal}`;

export const scheduleReminder = ({
  data: { proposal, by },
  time,
}: Recorded<ReminderEvent>): Scheduled<'vote-closes'> => ({
  key: reminderNoticeKey(proposal),
  data: reminderNotice(proposal, by, instantOf(time)),
});
