// What a proposal's page says about deciding it in the room.
import { ActionButton } from '#web/kit/action-button.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { mayReadProposal, type ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { MeetingLink } from '../sessions/meeting-link.tsx';
import { isOnAgenda } from '../show-of-hands/hands.ts';
import { whyNotForTheRoom, checkBody, hasRoomVotes } from '#governance/room/notice.ts';
import { awaitsVote, findMeetingFor, findRoomVote, findSecondRound } from '#governance/room/room.queries.ts';
import { assessItem, VoteNowOffer } from './item.tsx';
import { findMeetingToMoveAt, readRoomTables, type RoomProps } from './room.ts';
import { RunoffOffer } from './runoff.tsx';
import { describeConsequence, Result, verdictOf } from './vote.tsx';
import { MoveAgainOffer, WithdrawalOffer } from './withdrawal.tsx';

/** Undefined unless the proposal waits for a meeting that can decide it. */
export async function findAwaitedMeeting(visit: Visit, row: ProposalRow): Promise<RoomProps | undefined> {
  if (!awaitsVote(row) || !hasRoomVotes(visit.community?.rules)) return undefined;
  const tables = await readRoomTables(visit);
  const meeting = findMeetingFor(tables, row, visit.now);
  return meeting && assessItem({ visit, tables, meeting, row }).isDecidable ? { visit, tables, meeting } : undefined;
}

export async function renderAwaitedMeeting(visit: Visit, row: ProposalRow) {
  const room = await findAwaitedMeeting(visit, row);
  if (!room) return undefined;
  const { meeting } = room;
  return (
    <Section class="hands" title={visit.words.room.onAgenda}>
      <p>
        <MeetingLink visit={visit} meeting={meeting} />, {visit.formatDayAndTime(meeting.beginsAt)}
      </p>
      <VoteNowOffer {...room} row={row} />
    </Section>
  );
}

/** For a reader who is at a meeting that could decide the proposal as a motion from the floor. */
export async function renderMotionOffer(visit: Visit, row: ProposalRow) {
  const isOwnDraft = row.state === 'draft' && row.proposer === visit.viewer.person;
  if (!(isOwnDraft || awaitsVote(row)) || !hasRoomVotes(visit.community?.rules)) return undefined;
  const meeting = findMeetingToMoveAt(visit, await readRoomTables(visit));
  if (!meeting || checkBody(row, meeting) || whyNotForTheRoom(row.measure, 'floor') || isOnAgenda(meeting, row.key))
    return undefined;
  const { motion: words } = visit.words.room;
  return (
    <section class="yours">
      <p>{words.atMeeting({ title: meeting.title })}</p>
      <ActionButton action={`/sessions/${meeting.key}/motions`} values={{ proposal: row.key }} class="acts">
        {words.move}
      </ActionButton>
    </section>
  );
}

/** What follows from the vote in the room. If the proposal went back to discussion, this also shows the count. */
export async function renderRoomOutcome(visit: Visit, row: ProposalRow) {
  if (row.room === null && !(awaitsVote(row) && row.round > 0)) return undefined;
  const tables = await readRoomTables(visit);
  const vote = findRoomVote(tables.governance, row);
  const meeting = tables.sessions.session.get(vote?.room ?? '');
  if (!vote || !meeting) return undefined;
  const second = findSecondRound(tables.governance, row.key);
  const props = { visit, tables, row: vote };
  return (
    <section class="hands">
      {awaitsVote(row) ? (
        [<h2>{verdictOf(visit, vote)}</h2>, <Result {...props} />]
      ) : (
        <p>{describeConsequence(visit, tables.governance, vote)}</p>
      )}
      <RunoffOffer {...props} />
      <WithdrawalOffer {...props} />
      <MoveAgainOffer {...props} />
      <p class="foot">
        {second && mayReadProposal(visit.viewer, second) && (
          <a href={visit.to(`/proposals/${second.key}`)}>{second.title}</a>
        )}
        <MeetingLink visit={visit} meeting={meeting} />
      </p>
    </section>
  );
}
