// Schedules alerts for the three notices that are too urgent for email: alarms, calls for help and closing votes.
import { hash } from 'node:crypto';
import type { CallEvent } from '#defence/calls-for-help';
import type { ProposalEvent } from '#governance';
import type { IncidentEvent } from '#defence/incidents';
import {
  alarmNoticeKeys,
  scheduleAlarmNotice,
  scheduleCallForHelpNotice,
  scheduleVoteClosingNotice,
  noticeKey,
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

export const alertingProcess = process<AlertEvent | CallEvent | IncidentEvent | ProposalEvent>()({
  name: 'alerting',
  version: 1,
  opens: {
    IncidentOpened: (event) => scheduleFirstRound(scheduleAlarmNotice(event), event),
    AlarmJoined: (event) => (event.data.repeats ? undefined : scheduleFirstRound(scheduleAlarmNotice(event), event)),
    CallForHelpOpened: (event) => scheduleFirstRound(scheduleCallForHelpNotice(event), event),
    VotingOpened: (event) => scheduleFirstRound(scheduleVoteClosingNotice(event), event),
    VotingExtended: (event) => scheduleFirstRound(scheduleVoteClosingNotice(event), event),
    OverrideVotingOpened: (event) => scheduleFirstRound(scheduleVoteClosingNotice(event), event),
    AlertRoundTaken: ({ data: { owed, until } }) => ({
      key: owed.alert,
      due: until,
      data: { ...owed, round: owed.round + 1 },
    }),
  },
  discharges: {
    AlertRoundTaken: ({ data: { owed } }) => (owed.round === 1 ? owed.notice : []),
    AlertSent: ({ data: { alert, isLast } }) => (isLast ? alert : []),
    IncidentClosed: alarmNoticeKeys,
    CallForHelpEnded: ({ data: { call } }) => noticeKey('call-for-help', call),
    PollsClosed: ({ data: { proposal } }) => noticeKey('vote-closes', proposal),
  },
  run: ({ data }) => ({ command: 'TakeAlertRound', body: { owed: data as AlertOwed } }),
});
