// The view of council sessions: time, place, agenda, notes and attendance.
import { contentHash, instantOf } from '#kernel';
import { temporal, view, json, oneOf, type RowsOf } from '#runtime';
import type { PresenceEvent } from '../voting/presence.ts';
import type { AgendaItem, SessionEvent, SessionKind } from './session.events.ts';

export const SESSION_STATES = ['convened', 'open', 'closed', 'called-off', 'never-opened'] as const;
export type SessionState = (typeof SESSION_STATES)[number];

const tables = {
  /** Keyed by SessionId. */
  session: temporal(
    {
      state: oneOf<SessionState>(),
      kind: oneOf<SessionKind>(),
      title: 'text',
      place: 'text',
      reasons: 'text?',
      convenedBy: 'text',
      convenedAt: 'instant',
      beginsAt: 'instant',
      endsAt: 'instant',
      openedAt: 'instant?',
      closedAt: 'instant?',
      agenda: json<readonly AgendaItem[]>(),
      calledOffBecause: 'text?',
      /** True for an emergency session that held no vote. It does not delay other conveners. */
      idle: 'boolean',
    },
    [['state'], ['kind'], ['state', 'kind']],
    { ordered: ['beginsAt'], text: ['title', 'place'] },
  ),
  /** Keyed by SessionId. A separate table, so that each check-in does not rewrite the large session row. */
  attendance: temporal({ present: 'integer' }),
  /** The latest note on each agenda item, keyed by `noteKey`. */
  note: temporal({ session: 'text', note: 'text' }, [], { text: ['note'] }),
  /** The agendas' items, for searching. Keyed by `noteKey`. */
  item: temporal({ session: 'text', proposal: 'text?', words: 'text?' }, [['proposal']], { text: ['words'] }),
};

export const noteKey = (session: string, item: AgendaItem): string => `${session}/${contentHash(item)}`;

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

export const sessionsView = view<SessionEvent | PresenceEvent>()({
  name: 'sessions',
  version: 4,
  tables,
  project: {
    SessionConvened({ data: { session, by, reasons = null, ...convened }, time }, rows) {
      replaceItems(rows, session, convened.agenda);
      rows.session.open(session, {
        ...convened,
        reasons,
        convenedBy: by,
        convenedAt: instantOf(time),
        state: 'convened',
        openedAt: null,
        closedAt: null,
        calledOffBecause: null,
        idle: false,
      });
      rows.attendance.open(session, { present: 0 });
    },
    AgendaRevised({ data: { session, agenda } }, rows) {
      replaceItems(rows, session, agenda);
      rows.session.change(session, { agenda });
    },
    SessionCalledOff: ({ data: { session, reason } }, rows) =>
      rows.session.change(session, { state: 'called-off', calledOffBecause: reason }),
    SessionOpened: ({ data: { session }, time }, rows) =>
      rows.session.change(session, { state: 'open', openedAt: instantOf(time) }),
    ItemNoted({ data: { session, item, note } }, rows) {
      const key = noteKey(session, item);
      if (rows.note.current(key)) rows.note.change(key, { note });
      else rows.note.open(key, { session, note });
    },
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
