// The session that a page is about, and its marks on the timeline.
import { notFound, type LogReader } from '#http';
import { isDecisionPublic } from '#kernel';
import type { Mark } from '#web/pages.ts';
import type { Visit } from '#web/visit.ts';
import type { SessionRow, SessionTables } from '#governance/sessions/sessions.queries.ts';
import { sessionsView } from '#governance/sessions/sessions.view.ts';

export const requireSession = ({ params: { session = '' } }: Visit, tables: SessionTables): SessionRow =>
  tables.session.get(session) ?? notFound('session', session);

/** For a field whose text goes into a session's agenda or minutes, or under one of its proposals. */
export const publicIfSessionIs = ({ viewer }: Visit, session: string, proposal?: string) =>
  isDecisionPublic(viewer, session, proposal) ? 'decision' : undefined;

/** The subject of a form about a session. */
export async function loadSession(visit: Visit) {
  const tables = await visit.read(sessionsView);
  const row = requireSession(visit, tables);
  const isForMembers = !isDecisionPublic(visit.viewer, row.key, visit.params['agreement']);
  return { title: row.title, href: `/sessions/${row.key}`, row, tables, isForMembers };
}

export function timelineMarksOf(visit: Visit, row: SessionRow, log: LogReader): Mark[] {
  const { marks } = visit.words.sessions;
  const markIfKnown = (time: string | null, title: string): Mark[] =>
    time === null ? [] : [{ at: log.positionAt(Date.parse(time)), title, time }];
  return [
    ...markIfKnown(row.convenedAt, row.enteredAt === null ? marks.called : visit.words.minutes.earlier),
    ...markIfKnown(row.openedAt, marks.opened),
    ...markIfKnown(row.closedAt, marks.closed),
  ];
}
