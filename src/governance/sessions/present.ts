// Presence at a session: who checks in is there until checking out, or until the session is over. One stream per person and session, so that a full hall
// hinders nobody.
import { describeEvents, type Event, type Recorded } from '#kernel';
import type { WholeLog } from '#runtime';

export const presenceStream = (session: string, person: string): string => `presence-${session}-${person}`;

export type PresenceEvent =
  | Event<'CheckedIn', { readonly session: string; readonly person: string }>
  | Event<'CheckedOut', { readonly session: string; readonly person: string }>
  | Event<'MarkedPresent', Marked>
  /** A correction: unlike somebody who leaves, this person is not in the minutes. */
  | Event<'MarkedAbsent', Marked>;

/** `by`: the steward. */
type Marked = { readonly session: string; readonly person: string; readonly by: string };

export const presenceEvents = describeEvents<PresenceEvent>({
  CheckedIn: { wire: 'governance.checked-in.v1', visibility: 'community' },
  CheckedOut: { wire: 'governance.checked-out.v1', visibility: 'community' },
  MarkedPresent: { wire: 'governance.marked-present.v1', visibility: 'community' },
  MarkedAbsent: { wire: 'governance.marked-absent.v1', visibility: 'community' },
});

/** Positions at which somebody came, went, came again …, in order. */
export type Presence = readonly number[];

export const isPresent = (turns: Presence): boolean => turns.length % 2 === 1;

/** Whether somebody was present right after the event at a position. */
export const wasPresentAt = (turns: Presence, position: number): boolean =>
  isPresent(turns.filter((turn) => turn <= position));

export const presence = {
  name: 'presence',
  initial: [] as Presence,
  evolve: (state: Presence, { position }: Recorded<PresenceEvent>): Presence => [...state, position],
};

/** Persons who were at a session right after the event at a position, by the log alone. */
export function presentAt(session: string, position: number, log: WholeLog): ReadonlySet<string> {
  const present = new Set<string>();
  for (const { type, data } of log.events<PresenceEvent>(
    ['CheckedIn', 'CheckedOut', 'MarkedPresent', 'MarkedAbsent'],
    0,
    position,
  )) {
    if (data.session !== session) continue;
    if (type === 'CheckedIn' || type === 'MarkedPresent') present.add(data.person);
    else present.delete(data.person);
  }
  return present;
}
