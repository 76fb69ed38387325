// Deadlines of sessions, as calendars show them.
import { defined, seesAllDecisions, type Viewer } from '#kernel';
import type { Deadline } from '../calendar/deadline.words.ts';
import { announcedEndOf } from './session.ts';
import type { SessionRow, SessionTables } from './sessions.queries.ts';

/** How many of the newest sessions to include. */
const MAX_ROWS = 100;

/**
 * The calendar entry for a session. A cancelled session keeps its entry, so that subscribed calendars learn of
 * the cancellation. One that was entered afterwards has none.
 */
export function sessionStartDeadline(row: SessionRow): Deadline[] {
  const { key, state, kind, title, place, beginsAt, since } = row;
  if (row.enteredAt !== null) return [];
  return [
    {
      id: `${key}.begins`,
      at: beginsAt,
      ...defined({ until: announcedEndOf(row) }),
      what: kind === 'emergency' ? 'emergency' : 'session',
      title,
      fact: place,
      path: `/sessions/${key}`,
      since,
      isCalledOff: state === 'called-off',
    },
  ];
}

export const sessionDeadlines = ({ session }: SessionTables, viewer: Viewer): Deadline[] =>
  seesAllDecisions(viewer) ? session.list({ order: 'newest', limit: MAX_ROWS }).rows.flatMap(sessionStartDeadline) : [];
