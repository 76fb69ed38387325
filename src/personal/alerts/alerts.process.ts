// Schedules alerts for the notices that are too urgent for email: alarms and calls for help, their endings, closing
// votes, and relinkings.
import { hash } from 'node:crypto';
import type { PersonEvent } from '#community';
import type { CallEvent } from '#defence/calls-for-help';
import type { ProposalEvent, ReminderEvent } from '#governance';
import type { GatheringEvent } from '#defence/gatherings';
import type { IncidentEvent } from '#defence/incidents';
import { msOf } from '#kernel';
import {
  alarmNoticeKeys,
  relinkingNoticeKey,
  scheduleRelinkingNotice,
  scheduleAlarmNotice,
  scheduleCallForHelpNotice,
  scheduleEnding,
  scheduleReminder,
  scheduleVoteClosingNotice,
  noticeKey,
  reminderNoticeKey,
  type PendingNotice,
} from '../notices/index.ts';
import { process, type NewObligation } from '#runtime';
import type { AlertEvent, AlertOwed } from './alert.ts';

/**
 * Turns a notice into the first round of an alert. The alert's id includes the time as well as the log position,
 * because positions are reused after a log is restored from backup.
 */
function scheduleFirstRound(notice: NewObligation, { position }: { readonly position: number }): NewObligation {
  const owed = notice.data as PendingNotice;
  const alert = hash('sha256', [notice.key, owed.since, position].join(' ')).slice(0, 32);
  return { ...notice, data: { ...owed, alert, notice: notice.key, round: 1 } };
}

export const alertingProcess = process<
  AlertEvent | CallEvent | GatheringEvent | IncidentEvent | PersonEvent | ProposalEvent | ReminderEvent
>()({
  name: 'alerting',
  version: 4,
  opens: {
    IncidentOpened: (event) => scheduleFirstRound(scheduleAlarmNotice(event), event),
    AlarmJoined: (event) => (event.data.repeats ? undefined : scheduleFirstRound(scheduleAlarmNotice(event), event)),
    CallForHelpOpened: (event) => scheduleFirstRound(scheduleCallForHelpNotice(event), event),
    IncidentClosed: (event) => scheduleFirstRound(scheduleEnding(event, 'incident-closed', event.data.incident), event),
    GatheringCancelled: (event) =>
      scheduleFirstRound(scheduleEnding(event, 'gathering-cancelled', event.data.gathering), event),
    CallForHelpEnded: (event) => scheduleFirstRound(scheduleEnding(event, 'call-ended', event.data.call), event),
    VotingOpened: (event) => scheduleFirstRound(scheduleVoteClosingNotice(event), event),
    VotingExtended: (event) => scheduleFirstRound(scheduleVoteClosingNotice(event), event),
    OverrideVotingOpened: (event) => scheduleFirstRound(scheduleVoteClosingNotice(event), event),
    VotersReminded: (event) => scheduleFirstRound(scheduleReminder(event), event),
    // A first identity takes effect at once, and has no old devices to warn.
    RelinkingConfirmed: (event) =>
      msOf(event.data.effectiveAt) > event.time ? scheduleFirstRound(scheduleRelinkingNotice(event), event) : undefined,
    AlertRoundTaken: ({ data: { owed, until } }) => ({
      key: owed.alert,
      due: until,
      data: { ...owed, round: owed.round + 1 },
    }),
  },
  discharges: {
    AlertRoundTaken: ({ data: { owed } }) => (owed.round === 1 ? owed.notice : []),
    AlertSent: ({ data: { alert, isLast } }) => (isLast ? alert : []),
    RelinkingStopped: relinkingNoticeKey,
    IdentityReplaced: relinkingNoticeKey,
    IncidentClosed: alarmNoticeKeys,
    CallForHelpEnded: ({ data: { call } }) => noticeKey('call-for-help', call),
    PollsClosed: ({ data: { proposal } }) => [noticeKey('vote-closes', proposal), reminderNoticeKey(proposal)],
  },
  run: ({ data }) => ({ command: 'TakeAlertRound', body: { owed: data as AlertOwed } }),
});
