// Loads the state that the decisions in room.handlers.ts need.
import { charter, CHARTER_STREAM, isInForce, isMemberOrSuspended, membership, memberStream } from '#community';
import { instantOf, type Fold, type Instant } from '#kernel';
import type { Load } from '#runtime';
import { personsConcernedBy } from '../proposal-state/measure.ts';
import { proposalFold, proposalStream, type Proposal } from '../proposal-state/proposal.ts';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { minutesStream, type MinutesEvent } from '../sessions/minutes/minutes.events.ts';
import { lastPosition } from '../sessions/minutes/minutes.ts';
import { SESSIONS_STREAM } from '../sessions/session.events.ts';
import type { SessionTables } from '../sessions/sessions.queries.ts';
import { sessionsView } from '../sessions/sessions.view.ts';
import { ballotStream } from '../voting/ballot.events.ts';
import { lastBallotFold } from '../voting/early-close.ts';
import { isPresent, ownCheckOut, presence, presenceStream } from '../voting/presence.ts';
import { voteKey } from '../voting/vote-key.ts';
import { loadLeavers, loadVoters } from '../voting/voting.context.ts';
import { announceBy, announcementOf, findListingTime } from './notice.ts';

/** Reads the view as of the last event of any session, and guards the append against later ones. */
const readSessions = <R>(load: Load, read: (tables: SessionTables) => R): Promise<R> =>
  load.closedSet(sessionsView, load(lastPosition, SESSIONS_STREAM), read);

export const loadMeeting = (id: string | undefined, load: Load) =>
  readSessions(load, ({ session }) => (id === undefined ? undefined : session.get(id)));

/** Undefined if the proposal is not on the meeting's agenda. */
export async function loadAnnouncement(session: string, proposal: string, load: Load) {
  const self = load(charter, CHARTER_STREAM);
  const meeting = await loadMeeting(session, load);
  const listedAt = await readSessions(load, (tables) => findListingTime(tables, session, proposal));
  if (!meeting || listedAt === undefined || !isInForce(self)) return undefined;
  const position = Math.max(load(lastPosition, proposalStream(proposal)), load(lastPosition, CHARTER_STREAM));
  return load.closedSet(protocolStatusView, position, (tables) =>
    announcementOf(tables, tables.proposal.require(proposal), listedAt, announceBy(meeting, self.rules)),
  );
}

export const loadIsPresent = (session: string, person: string, load: Load): boolean =>
  isPresent(load(presence, presenceStream(session, person)));

export function loadFirstRound(proposal: string, load: Load) {
  const first = load(proposalFold, proposalStream(proposal));
  const candidates = first.status === 'absent' ? [] : personsConcernedBy(first.text.measure);
  return { first, gone: candidates.filter((one) => !isMemberOrSuspended(load(membership, memberStream(one)))) };
}

/** Everybody whom the minutes were ever corrected to list. Unticking them there must not shorten a vote either. */
const everTicked: Fold<MinutesEvent, readonly string[]> = {
  name: 'ever-ticked',
  initial: [],
  evolve(people, { type, data }) {
    if (type === 'AttendanceCorrected' && data.present) return [...people, data.person];
    return people;
  },
};

/**
 * The ballots of those in the room guard the append. An arrival, or a ballot from outside, in the very instant of the
 * close does not: it is as if it had come just after.
 */
export async function loadBallotsInRoom(vote: Proposal, load: Load, now: Instant) {
  if (vote.status !== 'voting' || !vote.frozen?.room) return { inRoom: [], lastCastAt: now };
  const { proposal, round, frozen } = vote;
  const session = vote.frozen.room;
  const position = load.positionAt(now);
  const { present, castTimes } = await load.closedSet(protocolStatusView, position, (tables) => ({
    present: [...tables.presence.scan({ session })],
    castTimes: [...tables.ballot.scan({ vote: voteKey(proposal, round) })].map(({ castAt }) => castAt),
  }));
  const attendees = new Set([...present.map(({ person }) => person), ...load(everTicked, minutesStream(session))]);
  const { voters } = await loadVoters(frozen, load);
  const leavers = loadLeavers(vote, load, now);
  const inRoom = voters
    .filter((voter) => attendees.has(voter) && !leavers.includes(voter))
    .flatMap((voter) => {
      const ballot = load(lastBallotFold, ballotStream(proposal, voter));
      if (ballot?.round === round) return [ballot];
      return load(ownCheckOut, presenceStream(session, voter)) ? [] : [undefined];
    });
  const times = [...castTimes, ...inRoom.flatMap((ballot) => ballot?.castAt ?? [])];
  return { inRoom, lastCastAt: times.reduce((last, time) => (time > last ? time : last), instantOf(0)) };
}
