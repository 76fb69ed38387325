// Deadlines of sessions and mandates, as calendars show them.
import { defined, seesAllDecisions, type Viewer } from '#kernel';
import type { ReaderOf } from '#runtime';
import type { Deadline } from './deadline.words.ts';
import type { mandatesView } from './mandates.view.ts';
import { announcedEndOf } from './session.ts';
import type { SessionRow, SessionTables } from './sessions.queries.ts';

/** How many of the newest sessions, barriers and rallies to include. */
const MAX_ROWS = 100;
const newest = { order: 'newest', limit: MAX_ROWS } as const;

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

interface Ending {
  readonly key: string;
  readonly title: string;
  readonly until: string;
  readonly ifRatified: string | null;
  readonly since: number;
}

/** Sessions, and the end times of barriers and rallies. */
export function councilDeadlines(
  { session }: SessionTables,
  { barrier, rally }: ReaderOf<typeof mandatesView.tables>,
  viewer: Viewer,
): Deadline[] {
  const toExpiryDeadline =
    (what: Deadline['what'], pathOf: (key: string) => string) =>
    ({ key, title, until, ifRatified, since }: Ending): Deadline => ({
      id: `${key}.until`,
      at: until,
      what,
      title,
      path: pathOf(key),
      since,
      ...(ifRatified === null ? {} : { fact: ifRatified }),
    });
  const [sessions, rallies] = seesAllDecisions(viewer)
    ? [session.list(newest).rows, rally.list(newest).rows]
    : [[], []];
  return [
    ...sessions.flatMap(sessionStartDeadline),
    ...barrier
      .list({ ...newest, where: { state: 'raised' } })
      .rows.map(toExpiryDeadline('barrier-ends', (key) => `/barriers/${key}`)),
    ...rallies.map(toExpiryDeadline('rally-ends', () => '/rallies')),
  ];
}
