// The view of council sessions: time, place, agenda, attendance and minutes.
import { defined, instantOf } from '#kernel';
import { view, type RowsOf } from '#runtime';
import type { PresenceEvent } from '../voting/presence.ts';
import type { MinutesEvent } from './minutes/minutes.events.ts';
import { minutesProjection, minutesTables } from './minutes/minutes.rows.ts';
import type { AgendaItem, SessionEvent } from './session.events.ts';
import { noteKey, sessionTables } from './sessions.tables.ts';

const tables = { ...sessionTables, ...minutesTables };

/** Replaces a session's rows in `item`. Call it before changing the session's own row. */
function replaceItems(rows: RowsOf<typeof tables>, session: string, agenda: readonly AgendaItem[]): void {
  const before = rows.session.cell(session, 'agenda') ?? [];
  const items = new Map(agenda.map((item) => [noteKey(session, item), item]));
  for (const key of new Set(before.map((item) => noteKey(session, item)))) if (!items.delete(key)) rows.item.close(key);
  for (const [key, item] of items)
    rows.item.open(key, {
      session,
      proposal: 'proposal' in item ? item.proposal : null,
      words: 'words' in item ? item.words : null,
    });
}

const adjustAttendance =
  (by: 1 | -1) =>
  ({ data: { session } }: PresenceEvent, { attendance }: RowsOf<typeof tables>) =>
    attendance.change(session, { present: attendance.require(session).present + by });

const NOTHING_YET = {
  reasons: null,
  openedAt: null,
  closedAt: null,
  calledOffBecause: null,
  idle: false,
  series: null,
  followedBy: null,
  seriesEnded: null,
  movedAt: null,
  movedBy: null,
  enteredAt: null,
};

export const sessionsView = view<SessionEvent | MinutesEvent | PresenceEvent>()({
  name: 'sessions',
  version: 5,
  tables,
  parts: [minutesProjection],
  project: {
    SessionConvened({ data, time }, rows) {
      const { session, by, kind, title, place, reasons, beginsAt, endsAt, agenda, series, follows } = data;
      replaceItems(rows, session, agenda);
      rows.session.open(session, {
        ...NOTHING_YET,
        ...defined({ reasons, series }),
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
      rows.attendance.open(session, { present: 0 });
      if (follows !== undefined) rows.session.change(follows, { followedBy: session });
    },
    PastSessionEntered: ({ data: { session, by, title, place = '', beginsAt }, time }, rows) =>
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
    AgendaRevised({ data: { session, agenda } }, rows) {
      replaceItems(rows, session, agenda);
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
    CheckedIn: adjustAttendance(1),
    CheckedOut: adjustAttendance(-1),
    MarkedPresent: adjustAttendance(1),
    MarkedAbsent: adjustAttendance(-1),
  },
});
