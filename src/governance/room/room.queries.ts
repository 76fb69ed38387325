// What a meeting can decide in the room, and the votes that it has held there.
import type { Rules } from '#community';
import type { Instant } from '#kernel';
import type { DelegationTables } from '../delegation/delegation.queries.ts';
import type { ProposalState } from '../proposal-state/machine.ts';
import type { GovernanceTables, ProposalRow } from '../protocol-status/protocol-status.queries.ts';
import { listCertifiedRounds } from '../protocol-status/votes.queries.ts';
import { upcomingSessions, type SessionRow, type SessionTables } from '../sessions/sessions.queries.ts';
import {
  announceBy,
  announcementOf,
  findListingTime,
  whyMeetingCannotVote,
  type Announcement,
  checkBody,
  hasRoomVotes,
} from './notice.ts';

export interface RoomTables {
  readonly sessions: SessionTables;
  readonly governance: GovernanceTables;
  readonly delegations: DelegationTables;
  readonly rules: Rules;
}

/** The upcoming and open meetings that can vote, soonest first. */
export const listVotingMeetings = ({ sessions, rules }: RoomTables, now: Instant): SessionRow[] =>
  hasRoomVotes(rules) ? upcomingSessions(sessions).filter((meeting) => !whyMeetingCannotVote(meeting, rules, now)) : [];

/** The first of them that has a proposal on its agenda, and is of the body that decides it. */
export const findMeetingFor = (tables: RoomTables, row: ProposalRow, now: Instant): SessionRow | undefined =>
  listVotingMeetings(tables, now).find(
    (one) => !checkBody(row, one) && findListingTime(tables.sessions, one.key, row.key),
  );

export const awaitsVote = ({ state }: ProposalRow): boolean => state === 'submitted' || state === 'deliberation';

export function findAnnouncement(tables: RoomTables, meeting: SessionRow, row: ProposalRow): Announcement {
  const listedAt = findListingTime(tables.sessions, meeting.key, row.key);
  return listedAt ? announcementOf(tables.governance, row, listedAt, announceBy(meeting, tables.rules)) : 'floor';
}

export const listAgendaProposals = ({ proposal }: GovernanceTables, { agenda }: SessionRow): ProposalRow[] =>
  agenda.flatMap((item) => ('proposal' in item && proposal.get(item.proposal)) || []);

/** The proposals that were announced for a meeting and still wait for their vote, in the agenda's order. */
export const listAnnounced = (tables: RoomTables, meeting: SessionRow): ProposalRow[] =>
  listAgendaProposals(tables.governance, meeting).filter(
    (row) => awaitsVote(row) && !checkBody(row, meeting) && findAnnouncement(tables, meeting, row) !== 'floor',
  );

/** Whether a row from `findRoomVote` is of a vote that an outage sent back to discussion, uncounted. */
export const wasInterrupted = ({ state, room }: ProposalRow): boolean => state === 'deliberation' && room !== null;

/** An interrupted vote has no result, so it is told only until something else happens to its proposal. */
function findEndedVote(governance: GovernanceTables, { key, since, state }: ProposalRow): ProposalRow | undefined {
  const before = governance.proposal.getAt(key, since - 1);
  return before?.state === 'polls-closed' ? { ...before, state } : listCertifiedRounds(governance, key).at(-1);
}

/**
 * A proposal's row during its latest vote, if that was in a room. It may have gone back to discussion since.
 * A vote at the council's table has pages of its own.
 */
export function findRoomVote(governance: GovernanceTables, row: ProposalRow): ProposalRow | undefined {
  const latest = row.frozenAt === null && row.round > 0 ? findEndedVote(governance, row) : row;
  return latest?.room && !latest.atTable && latest.round === row.round ? latest : undefined;
}

export const findSecondRound = ({ proposal, runoff }: GovernanceTables, first: string): ProposalRow | undefined =>
  proposal.get(runoff.get(first)?.second ?? '');

/** A vote can also end without a result, if another decision overtakes it before it opens. */
const UNDER_WAY: readonly ProposalState[] = ['frozen', 'voting', 'polls-closed', 'voting-closed'];

export const isUnderWay = ({ state }: ProposalRow): boolean => UNDER_WAY.includes(state);

/** A meeting's votes, one for each proposal, in the order in which they were called. */
export const listRoomVotes = ({ sessions, governance }: RoomTables, session: string): ProposalRow[] =>
  (sessions.text.get(session)?.text.items ?? [])
    .flatMap(({ id }) => [governance.proposal.get(id), findSecondRound(governance, id)])
    .flatMap((row) => (row && findRoomVote(governance, row)) ?? [])
    .filter(
      (row) =>
        row.room === session &&
        (row.certificate || row.state === 'withdrawn' || wasInterrupted(row) || isUnderWay(row)),
    )
    .toSorted((a, b) => (a.frozenAt ?? 0) - (b.frozenAt ?? 0));

/** Those whom the secretary has ticked in the minutes, but who neither checked in nor were ticked off by a steward. */
export const listOnlyInMinutes = (sessions: SessionTables, { presence }: GovernanceTables, session: string): string[] =>
  [...sessions.attendee.scan({ session, isListed: true })]
    .filter(({ key }) => !presence.get(key))
    .map(({ person }) => person);
