// The events that take words away from their readers, each with the commands that repeat it after a restore.
import type { BreachEvent, CaseEvent } from '#custody';
import type { GatheringEvent } from '#defence/gatherings';
import type { IncidentEvent } from '#defence/incidents';
import type { ResponseEvent } from '#defence/response';
import type { SabotageEvent } from '#defence/sabotage';
import type { AttemptReportEvent } from '#defence/siphoning';
import { readStreamHistory, type StoredEvent } from '#event-log';
import type { CommentEvent, DisputeEvent, MinutesEvent, SessionEvent } from '#governance';
import { defined } from '#kernel';
import type { Repeat, Repeaters } from './revocations-file.ts';

type Withdrawing =
  | AttemptReportEvent
  | BreachEvent
  | CaseEvent
  | CommentEvent
  | DisputeEvent
  | GatheringEvent
  | IncidentEvent
  | MinutesEvent
  | ResponseEvent
  | SabotageEvent
  | SessionEvent;

/** Sends the event's data as the command's fields, with `more` for those that have another name there. */
const resend =
  <D extends object>(command: string, more?: (data: D) => object) =>
  (data: D, { metadata: { actor, onBehalfOf } }: StoredEvent): Repeat => ({
    command,
    actor,
    ...defined({ onBehalfOf }),
    fields: Object.fromEntries(Object.entries({ ...data, ...more?.(data) })),
  });

export const WITHDRAWING: Repeaters<Withdrawing> = {
  CommentEdited: resend('EditComment'),
  CommentWithdrawn: resend('WithdrawComment'),
  CommentHidden: resend('HideComment'),
  // Without these, a comment that was restored on appeal would be hidden again.
  HidingAppealed: resend('AppealHiding'),
  HidingUpheld: resend('DecideAppeal', () => ({ restore: false })),
  CommentRestored: resend('DecideAppeal', () => ({ restore: true })),

  DisputeCorrected: resend('CorrectDispute', ({ claim }) => ({ dispute: claim })),
  DisputeAnswerCorrected: resend('CorrectDisputeAnswer'),
  CaseStatementCorrected: resend('CorrectCaseStatement', ({ entry }) => ({ key: String(entry) })),
  BreachReportWithdrawn: resend('WithdrawBreachReport'),

  SessionTitleCorrected: resend('CorrectSessionTitle'),
  ItemNoted({ session, item: { id: itemId }, note }, event, log) {
    const replaces = ({ type, data }: StoredEvent) =>
      type === event.type && (data as { item: { id?: string } }).item.id === itemId;
    const earlier = [...readStreamHistory(log, event.stream, { upTo: event.position - 1 })];
    return itemId !== undefined && earlier.some(replaces) ? resend('NoteItem')({ session, itemId, note }, event) : [];
  },
  AgreementCorrected: resend('CorrectAgreement', ({ session, replaces }) =>
    defined({ replaces: replaces && { session, agreement: replaces } }),
  ),
  AgreementStruck: resend('StrikeAgreement'),
  MinutesObjectionWithdrawn: resend('WithdrawMinutesObjection'),

  SabotageReportCorrected: resend('CorrectSabotageReport'),
  SabotageStatementWithdrawn: resend('WithdrawSabotageStatement'),
  WitnessStatementWithdrawn: resend('WithdrawSabotageStatement'),
  IncidentNoteWithdrawn: resend('WithdrawIncidentNote', ({ note }) => ({ note: String(note) })),
  // The event does not say how the incident ended. The command that does not fit is refused.
  ClosingNoteCorrected: (data, event) => [
    resend('CorrectClosingNote')(data, event),
    resend('CorrectFalseAlarmReason')({ incident: data.incident, reason: data.cause }, event),
  ],
  IncidentTaskCorrected: resend('CorrectIncidentTask'),
  AttemptReportWithdrawn: resend('WithdrawAttemptReport'),
  AnnouncementTakenDown: resend('TakeDownAnnouncement'),
};
