// The view of council sessions: time, place, agenda, attendance and minutes.
import type { CharterEvent } from '#community';
import { defined, instantOf } from '#kernel';
import { view, type RowsOf } from '#runtime';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import type { TableVoteEvent } from '../proposal-state/table-vote.ts';
import { presenceKey } from '../voting/presence.rows.ts';
import { evolveAttendee, INITIAL_ATTENDEE, type AttendeeEvent } from './minutes/attendee.ts';
import { withoutEarlierWords } from './minutes/earlier-words.ts';
import type { MinutesEvent } from './minutes/minutes.events.ts';
import { minutesProjection, minutesTables, textProjection } from './minutes/minutes.rows.ts';
import { taskProjection } from './minutes/tasks.rows.ts';
import type { AgendaItem, SessionEvent } from './session.events.ts';
import { noteKey, sessionTables } from './sessions.tables.ts';

const tables = { ...sessionTables, ...minutesTables };

/** Replaces a session's rows in `item`. Call it before changing the session's own row. */
function replaceItems(rows: RowsOf<typeof tables>, session: string, agenda: readonly AgendaItem[], time: number): void {
  const before = rows.session.cell(session, 'agenda') ?? [];
  const items = new Map(agenda.map((item) => [noteKey(session, item), item]));
  for (const key of new Set(before.map((item) => noteKey(session, item)))) if (!items.has(key)) rows.item.close(key);
  for (const [key, item] of items)
    rows.item.put(key, {
      session,
      proposal: 'proposal' in item ? item.proposal : null,
      words: 'words' in item ? item.words : null,
      listedAt: rows.item.current(key)?.listedAt ?? instantOf(time),
    });
}

/** `arrivals` is the change in the number of those who are present now. */
const projectAttendee =
  (arrivals: 1 | 0 | -1) =>
  (event: AttendeeEvent, rows: RowsOf<typeof tables>): void => {
    const { session, person } = event.data;
    const key = presenceKey(session, person);
    const before = rows.attendee.current(key) ?? INITIAL_ATTENDEE;
    const attendee = evolveAttendee(before, event, rows.session.cell(session, 'openedAt') !== null);
    rows.attendee.put(key, { ...attendee, session, person });
    const checkIns = Number(attendee.hasCheckedIn) - Number(before.hasCheckedIn);
    const listings = Number(attendee.isListed) - Number(before.isListed);
    // A session that was entered afterwards has no such row.
    const counts = rows.attendance.current(session);
    if (!counts || (arrivals === 0 && checkIns === 0 && listings === 0)) return;
    const { present, checkedIn, listed } = counts;
    rows.attendance.change(session, {
      present: present + arrivals,
      checkedIn: checkedIn + checkIns,
      listed: listed + listings,
    });
  };

const NOTHING_YET = {
  reasons: null,
  openedAt: null,
  closedAt: null,
  calledOffBecause: null,
  idle: false,
  series: null,
  followedBy: null,
  calendarId: null,
  seriesEnded: null,
  movedAt: null,
  movedBy: null,
  enteredAt: null,
  secretary: null,
  council: false,
};

export const sessionsView = view<
  SessionEvent | MinutesEvent | AttendeeEvent | CharterEvent | ProposalEvent | TableVoteEvent
>()({
  name: 'sessions',
  version: 15,
  tables,
  parts: [textProjection, minutesProjection, taskProjection],
  withoutWithdrawn: withoutEarlierWords,
  project: {
    SessionConvened({ data, time }, rows) {
      const { session, by, kind, title, place, reasons, beginsAt, endsAt, agenda, series, follows, secretary } = data;
      replaceItems(rows, session, agenda, time);
      rows.session.open(session, {
        ...NOTHING_YET,
        ...defined({ reasons, series, secretary, council: data.council, calendarId: data.calendarId }),
        state: 'convened',
        kind,
        title,
        place,
        convenedBy: by,
        convenedAt: instantOf(time),
        beginsAt,
        endsAt,
        agenda,
      });
      rows.attendance.open(session, { present: 0, checkedIn: 0, listed: 0 });
      if (follows !== undefined) rows.session.change(follows, { followedBy: session });
    },
    PastSessionEntered: ({ data: { session, by, title, place = '', beginsAt, council = false }, time }, rows) =>
      rows.session.open(session, {
        ...NOTHING_YET,
        state: 'closed',
        kind: 'ordinary',
        title,
        place,
        convenedBy: by,
        convenedAt: instantOf(time),
        enteredAt: instantOf(time),
        beginsAt,
        endsAt: beginsAt,
        council,
        agenda: [],
      }),
    SessionMoved: ({ data: { session, by, place, beginsAt, endsAt, series }, time }, rows) =>
      rows.session.change(session, {
        place,
        beginsAt,
        endsAt,
        ...defined({ series }),
        movedAt: instantOf(time),
        movedBy: by,
      }),
    RepeatingStopped: ({ data: { session, by } }, rows) =>
      rows.session.change(session, { series: null, seriesEnded: by === undefined ? 'abandoned' : 'stopped' }),
    AgendaRevised({ data: { session, agenda }, time }, rows) {
      replaceItems(rows, session, agenda, time);
      rows.session.change(session, { agenda });
    },
    SessionCalledOff: ({ data: { session, reason } }, rows) =>
      rows.session.change(session, { state: 'called-off', calledOffBecause: reason }),
    SessionOpened: ({ data: { session }, time }, rows) =>
      rows.session.change(session, { state: 'open', openedAt: instantOf(time) }),
    SessionClosed: ({ data: { session, reason, idle = false }, time }, rows) =>
      rows.session.change(
        session,
        reason === 'NeverOpened' ? { state: 'never-opened' } : { state: 'closed', closedAt: instantOf(time), idle },
      ),
    SecretaryNamed: ({ data: { session, secretary = null } }, rows) => rows.session.change(session, { secretary }),
    SessionTitleCorrected: ({ data: { session, title } }, rows) => rows.session.change(session, { title }),
    MinutesBegunAfterwards: ({ data: { session } }, rows) => rows.session.change(session, { state: 'closed' }),
    CheckedIn: projectAttendee(1),
    CheckedOut: projectAttendee(-1),
    MarkedPresent: projectAttendee(1),
    MarkedAbsent: projectAttendee(-1),
    PresenceConfirmed: projectAttendee(0),
    ApologySent: projectAttendee(0),
    ApologyWithdrawn: projectAttendee(0),
    AttendanceCorrected: projectAttendee(0),
  },
});
