// Who came late to a session, and who left before its end.
import type { Recorded } from '#kernel';
import type { AttendeeEvent } from './attendee.ts';
import type { MinutesText, Stamp } from './text.ts';
import type { MinutedVote } from './votes.ts';

/** People are still checking in, or being ticked off, for this long after the opening. */
const SETTLING_MS = 10 * 60_000;

export interface Turn extends Stamp {
  readonly person: string;
  readonly hasLeft: boolean;
}

/** An arrival is late once the room has settled, or once a vote has been called. */
export function listTurns(
  events: readonly Recorded<AttendeeEvent>[],
  { opened }: MinutesText,
  votes: readonly MinutedVote[],
): Turn[] {
  if (!opened) return [];
  const calls = votes
    .filter(({ table }) => !table)
    .flatMap(({ entries }) => entries.filter(({ what }) => what.type === 'ProposalFrozen'));
  const firstCall = Math.min(...calls.map(({ position }) => position));
  const turns = new Map<string, Turn[]>();
  // The secretary may have listed somebody long before a steward ticked them off.
  const listed = new Set<string>();
  for (const { type, position, time, data } of events.filter((event) => event.position > opened.position)) {
    const { person } = data;
    const before = turns.get(person) ?? [];
    const isArrival = type === 'CheckedIn' || type === 'MarkedPresent';
    const isAfterSettling = position > firstCall || time >= opened.time + SETTLING_MS;
    if ('present' in data && data.present && !isAfterSettling) listed.add(person);
    const isLate = before.length > 0 || (isAfterSettling && !listed.has(person));
    if (type === 'MarkedAbsent') turns.delete(person);
    else if (type === 'CheckedOut' || (isArrival && isLate))
      turns.set(person, [...before, { position, time, person, hasLeft: !isArrival }]);
  }
  return [...turns.values()].flat().toSorted((a, b) => a.position - b.position);
}
