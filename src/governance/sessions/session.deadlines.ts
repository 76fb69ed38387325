// Deadlines of sessions, as calendars show them.
import { after, seesDecision, type Viewer } from '#kernel';
import type { Deadline } from '../calendar/deadline.words.ts';
import { announcedIdOf, followingSession } from './series.ts';
import { announcedEndOf } from './session.ts';
import type { SessionRow, SessionTables } from './sessions.queries.ts';

/** How many of the newest sessions to include. */
const MAX_ROWS = 100;

/** How far ahead the dates of a repeating session are shown. */
const SERIES_SHOWN = { days: 183 };
/** The length shown for a session that was called without an end. */
const ASSUMED_LENGTH = { hours: 1 };

const timeAndPlaceOf = (session: Pick<SessionRow, 'beginsAt' | 'endsAt' | 'place'>) => ({
  at: session.beginsAt,
  until: announcedEndOf(session) ?? after(session.beginsAt, ASSUMED_LENGTH),
  fact: session.place,
  location: session.place,
});

/**
 * The calendar entries for a session. A cancelled session keeps its entry, so that subscribed calendars learn of
 * the cancellation. One that was entered afterwards has none.
 * The latest of a series also has an entry for each later date. A repetition rule in UTC would be an hour out once the
 * clocks change, and would go on for ever in a calendar that only imported it.
 */
export function deadlinesOfSession(row: SessionRow, timeZone: string): Deadline[] {
  const { key, state, kind, title, beginsAt, series, since } = row;
  if (row.enteredAt !== null) return [];
  const about = { what: kind === 'emergency' ? kind : 'session', title, path: `/sessions/${key}`, since } as const;
  const entries: Deadline[] = [
    { ...about, ...timeAndPlaceOf(row), id: row.calendarId ?? `${key}.begins`, isCalledOff: state === 'called-off' },
  ];
  if (!series || row.followedBy !== null) return entries;
  let next = followingSession(series, row.endsAt, timeZone);
  while (next.beginsAt <= after(beginsAt, SERIES_SHOWN)) {
    entries.push({ ...about, ...timeAndPlaceOf(next), id: announcedIdOf(title, row.convenedBy, next, row.calendarId) });
    next = followingSession(next.series, next.beginsAt, timeZone);
  }
  return entries;
}

export const sessionDeadlines = ({ session }: SessionTables, viewer: Viewer, timeZone: string): Deadline[] =>
  session
    .list({ order: 'newest', limit: MAX_ROWS })
    .rows.filter(({ key }) => seesDecision(viewer, key))
    .flatMap((row) => deadlinesOfSession(row, timeZone));
