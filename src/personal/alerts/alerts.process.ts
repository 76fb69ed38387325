// Schedules alerts for the notices that email alone would bring too late: alarms and calls for help, their endings,
// emergency sessions, closing votes, loans that are due back, and relinkings.
import { hash } from 'node:crypto';
import type { CharterEvent, PersonEvent } from '#community';
import type { LotEvent } from '#custody';
import type { CallEvent } from '#defence/calls-for-help';
import type { ProposalEvent, ReminderEvent, SessionEvent } from '#governance';
import type { GatheringEvent } from '#defence/gatherings';
import type { IncidentEvent } from '#defence/incidents';
import type { AlarmEscalated } from '#defence/response';
import { msOf, type Place } from '#kernel';
import {
  alarmNoticeKeys,
  noticeKey,
  relinkingNoticeKey,
  reminderNoticeKey,
  remindOfExtendedLoan,
  remindOfLoan,
  scheduleAlarmNotice,
  scheduleCallForHelpNotice,
  scheduleEnding,
  scheduleEscalationNotice,
  scheduleRelinkingNotice,
  scheduleReminder,
  scheduleSessionNotice,
  scheduleVoteClosingNotice,
  sessionNoticeKeys,
  type Scheduled,
} from '../notices/index.ts';
import { process, type NewObligation } from '#runtime';
import type { AlertEvent, AlertKind, AlertOwed } from './alert.ts';

/**
 * Turns a notice into the first round of an alert. The alert's id includes the time as well as the log position,
 * because positions are reused after a log is restored from backup.
 */
function scheduleFirstRound(notice: Scheduled<AlertKind>, { position }: Place): NewObligation<AlertOwed> {
  const alert = hash('sha256', [notice.key, notice.data.since, position].join(' ')).slice(0, 32);
  return { ...notice, data: { ...notice.data, alert, notice: notice.key, round: 1 } };
}

export const alertingProcess = process<
  | AlarmEscalated
  | AlertEvent
  | CallEvent
  | CharterEvent
  | GatheringEvent
  | IncidentEvent
  | LotEvent
  | PersonEvent
  | ProposalEvent
  | ReminderEvent
  | SessionEvent,
  AlertOwed
>()({
  name: 'alerting',
  version: 6,
  opens: {
    IncidentOpened: (event) => scheduleFirstRound(scheduleAlarmNotice(event), event),
    AlarmJoined: (event) => (event.data.repeats ? undefined : scheduleFirstRound(scheduleAlarmNotice(event), event)),
    AlarmEscalated: (event) => scheduleFirstRound(scheduleEscalationNotice(event), event),
    CallForHelpOpened: (event) => scheduleFirstRound(scheduleCallForHelpNotice(event), event),
    IncidentClosed: (event) => scheduleFirstRound(scheduleEnding(event, 'incident-closed', event.data.incident), event),
    GatheringCancelled: (event) =>
      scheduleFirstRound(scheduleEnding(event, 'gathering-cancelled', event.data.gathering), event),
    CallForHelpEnded: (event) => scheduleFirstRound(scheduleEnding(event, 'call-ended', event.data.call), event),
    EmergencyAnnulled: (event) => scheduleFirstRound(scheduleEnding(event, 'call-ended', event.data.proposal), event),
    VotingOpened: (event) =>
      event.data.inRoom ? undefined : scheduleFirstRound(scheduleVoteClosingNotice(event), event),
    VotingExtended: (event) => scheduleFirstRound(scheduleVoteClosingNotice(event), event),
    OverrideVotingOpened: (event) => scheduleFirstRound(scheduleVoteClosingNotice(event), event),
    VotersReminded: (event) => scheduleFirstRound(scheduleReminder(event), event),
    SessionConvened: (event) =>
      event.data.kind === 'emergency'
        ? scheduleFirstRound(scheduleSessionNotice(event, 'emergency'), event)
        : undefined,
    SessionCalledOff: (event) => scheduleFirstRound(scheduleSessionNotice(event, 'session-off'), event),
    OfferAccepted: (event) => remindOfLoan(event).map((notice) => scheduleFirstRound(notice, event)),
    LoanExtended: (event) => remindOfExtendedLoan(event).map((notice) => scheduleFirstRound(notice, event)),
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
    SessionCalledOff: sessionNoticeKeys,
    SessionClosed: sessionNoticeKeys,
    PollsClosed: ({ data: { proposal } }) => [noticeKey('vote-closes', proposal), reminderNoticeKey(proposal)],
    ProposalWithdrawn: ({ data: { proposal } }) => [noticeKey('vote-closes', proposal), reminderNoticeKey(proposal)],
  },
  run: ({ data }) => ({ command: 'TakeAlertRound', body: { owed: data } }),
});
