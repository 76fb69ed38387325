// Who attended a session, and when, as rows of the protocol status view.
import type { Recorded } from '#kernel';
import { temporal, json, type ReaderOf, type RowsOf, type Projection } from '#runtime';
import { presence, wasPresentAt, type Presence, type PresenceEvent } from './presence.ts';

export const presenceTables = {
  /** Keyed by `presenceKey`. `turns` lists the log positions of alternating arrivals and departures. */
  presence: temporal({ session: 'text', person: 'text', turns: json<Presence>() }, [['session']]),
};

export const presenceKey = (session: string, person: string): string => `${session}/${person}`;

/** Records an arrival or a departure. */
function projectPresence(event: Recorded<PresenceEvent>, rows: RowsOf<typeof presenceTables>): void {
  const { session, person } = event.data;
  const key = presenceKey(session, person);
  const before = rows.presence.current(key);
  const turns = presence.evolve(before?.turns ?? [], event);
  rows.presence.put(key, { session, person, turns });
}

export const presenceProjection: Projection<PresenceEvent, typeof presenceTables> = {
  CheckedIn: projectPresence,
  CheckedOut: projectPresence,
  MarkedPresent: projectPresence,
  MarkedAbsent: projectPresence,
};

export type PresenceTables = ReaderOf<typeof presenceTables>;

export const wasAtSession = (
  { presence: of }: PresenceTables,
  session: string,
  person: string,
  position: number,
): boolean => wasPresentAt(of.get(presenceKey(session, person))?.turns ?? [], position);

/** The people who were at a session just after the event at `position`. */
export function attendeesAt({ presence: of }: PresenceTables, session: string, position: number): ReadonlySet<string> {
  const present = new Set<string>();
  for (const { person, turns } of of.scan({ session })) if (wasPresentAt(turns, position)) present.add(person);
  return present;
}
