// Queries for upcoming and past sessions, and for those that a person can attend.
import type { Instant, Viewer } from '#kernel';
import { readPageOfDecisions, toPageOptions, type Page, type Read, type ReaderOf } from '#runtime';
import { presenceKey, type PresenceTables } from '../voting/presence.rows.ts';
import { isPresent } from '../voting/presence.ts';
import type { SessionKind } from './session.events.ts';
import type { SessionState } from './sessions.tables.ts';
import type { sessionsView } from './sessions.view.ts';
import type { Somebody } from '#community';

export type SessionTables = ReaderOf<typeof sessionsView.tables>;
export type SessionRow = Read<(typeof sessionsView.tables.session)['columns']>;

/** A session that somebody can go to. */
export interface AwaitedSession {
  readonly session: string;
  readonly kind: SessionKind;
  readonly title: string;
  readonly place: string;
  readonly beginsAt: Instant;
}

const AHEAD: readonly SessionState[] = ['open', 'convened'];

export const isAhead = ({ state }: SessionRow): boolean => AHEAD.includes(state);

/** Open and upcoming sessions, soonest first. */
export const upcomingSessions = ({ session }: SessionTables): readonly SessionRow[] =>
  AHEAD.flatMap((state) => session.list({ where: { state }, limit: 100 }).rows).toSorted((a, b) =>
    a.beginsAt < b.beginsAt ? -1 : 1,
  );

/** A page of finished and cancelled sessions. Pages go back by when they were convened, and each is in order of date. */
export function pastSessions({ session }: SessionTables, viewer: Viewer, after?: string): Page<SessionRow> {
  const { rows, ...next } = readPageOfDecisions(viewer, (later) =>
    session.list({ ...toPageOptions({ after, limit: 30 }, later), order: 'newest' }),
  );
  return {
    rows: rows.filter((row) => !isAhead(row)).toSorted((a, b) => b.beginsAt.localeCompare(a.beginsAt)),
    ...next,
  };
}

/** The open and upcoming sessions that a person is asked to and has not checked in to, up to `limit` of each. */
export const sessionsToAttend = (
  { session }: SessionTables,
  { presence }: PresenceTables,
  { person, roles }: Pick<Somebody, 'person' | 'roles'>,
  limit: number,
): AwaitedSession[] =>
  AHEAD.flatMap((state) => session.list({ where: { state }, limit }).rows).flatMap(
    ({ key, kind, title, place, beginsAt, council, secretary }): AwaitedSession[] =>
      (council && !roles.includes('steward') && secretary !== person) ||
      isPresent(presence.get(presenceKey(key, person))?.turns ?? [])
        ? []
        : [{ session: key, kind, title, place, beginsAt }],
  );
