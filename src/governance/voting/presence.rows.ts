// The view table that records who attended a session, and when.
import type { Recorded } from '#kernel';
import { temporal, type ReaderOf, type RowsOf } from '#runtime';
import { presence, wasPresentAt, type Presence, type PresenceEvent } from './presence.ts';

export const presenceTables = {
  /** Keyed by `presenceKey`. `turns` lists the log positions of alternating arrivals and departures. */
  presence: temporal({ session: 'text', person: 'text', turns: 'json' }, [['session']]),
};

export const presenceKey = (session: string, person: string): string => `${session}/${person}`;

/** Records an arrival or a departure. */
export function projectPresence(event: Recorded<PresenceEvent>, rows: RowsOf<typeof presenceTables>): void {
  const { session, person } = event.data;
  const key = presenceKey(session, person);
  const before = rows.presence.current(key);
  const turns = presence.evolve((before?.turns ?? []) as Presence, event);
  if (before) rows.presence.change(key, { turns });
  else rows.presence.open(key, { session, person, turns });
}

export type PresenceTables = ReaderOf<typeof presenceTables>;

export const wasAtSession = (
  { presence: of }: PresenceTables,
  session: string,
  person: string,
  position: number,
): boolean => wasPresentAt((of.get(presenceKey(session, person))?.turns ?? []) as Presence, position);

/** The people who were at a session just after the event at `position`. */
export function attendeesAt({ presence: of }: PresenceTables, session: string, position: number): ReadonlySet<string> {
  const present = new Set<string>();
  for (const { person, turns } of of.scan({ session }))
    if (wasPresentAt(turns as Presence, position)) present.add(person);
  return present;
}
