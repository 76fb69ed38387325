// Presence at a session, from check-in until check-out or the session's end. Each person has their own stream per
// session, so check-ins do not contend.
import { describeEvents, ignoreUnknown, type Event, type Fold, type Instant } from '#kernel';
import type { WholeLog } from '#runtime';
import type { LogReader } from '#event-log';

export const presenceStream = (session: string, person: string): string => `presence-${session}-${person}`;

export type PresenceEvent =
  | Event<'CheckedIn', { readonly session: string; readonly person: string }>
  | Event<
      'CheckedOut',
      {
        readonly session: string;
        readonly person: string;
        /** The meeting’s open votes in which they had no ballot, and which no longer wait for them. */
        readonly leftVotes?: readonly LeftVote[];
      }
    >
  /** Somebody whom a steward had ticked off also checked in themselves. */
  | Event<'PresenceConfirmed', { readonly session: string; readonly person: string }>
  | Event<'MarkedPresent', Marked>
  /** Corrects a mistaken attendance record. The person is left out of the minutes, unlike somebody who checked out. */
  | Event<'MarkedAbsent', Marked>;

export interface LeftVote {
  readonly proposal: string;
  /** When the vote opened. */
  readonly inRoomSince: Instant;
}

/** `by` is the steward who took attendance. */
type Marked = { readonly session: string; readonly person: string; readonly by: string };

const routine = { visibility: 'community', routineOf: ({ person }: { readonly person: string }) => person } as const;

export const presenceEvents = describeEvents<PresenceEvent>({
  CheckedIn: { wire: 'governance.checked-in.v1', ...routine },
  CheckedOut: { wire: 'governance.checked-out.v1', ...routine },
  PresenceConfirmed: { wire: 'governance.presence-confirmed.v1', ...routine },
  MarkedPresent: { wire: 'governance.marked-present.v1', ...routine },
  MarkedAbsent: { wire: 'governance.marked-absent.v1', ...routine },
});

/** The log positions of a person's alternating arrivals and departures. */
export type Presence = readonly number[];

export const isPresent = (turns: Presence): boolean => turns.length % 2 === 1;

/** Whether a person was present just after the event at `position`. */
export const wasPresentAt = (turns: Presence, position: number): boolean =>
  isPresent(turns.filter((turn) => turn <= position));

export const presence: Fold<PresenceEvent, Presence> = {
  name: 'presence',
  initial: [],
  evolve(turns, { type, position }) {
    if (type === 'PresenceConfirmed') return turns;
    return type === 'CheckedIn' || type === 'CheckedOut' || type === 'MarkedPresent' || type === 'MarkedAbsent'
      ? [...turns, position]
      : ignoreUnknown(turns, type);
  },
};

/** Whether a person is present by their own check-in, rather than by a steward's mark. */
export const ownCheckIn: Fold<PresenceEvent, boolean> = {
  name: 'own-check-in',
  initial: false,
  evolve(isCheckedIn, { type }) {
    if (type === 'CheckedOut' || type === 'MarkedPresent' || type === 'MarkedAbsent') return false;
    return type === 'CheckedIn' || type === 'PresenceConfirmed' ? true : ignoreUnknown(isCheckedIn, type);
  },
};

/** Whether a person has checked themselves out, and has not been back since. A steward's untick is not that. */
export const ownCheckOut: Fold<PresenceEvent, boolean> = {
  name: 'own-check-out',
  initial: false,
  evolve(hasLeft, { type }) {
    if (type === 'CheckedIn' || type === 'MarkedPresent' || type === 'MarkedAbsent') return false;
    if (type === 'PresenceConfirmed') return hasLeft;
    return type === 'CheckedOut' ? true : ignoreUnknown(hasLeft, type);
  },
};

/** Reads whether a person was present by their own check-in just after the event at `upTo`. */
export const readOwnCheckIn = (
  log: Pick<LogReader, 'readStream'>,
  session: string,
  person: string,
  upTo: number,
): boolean => log.readStream(presenceStream(session, person), { upTo }).at(-1)?.type === presenceEvents.CheckedIn.wire;

/** Reads from the log who was at a session just after the event at `position`. */
export function readAttendeesAt(session: string, position: number, log: WholeLog): ReadonlySet<string> {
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
